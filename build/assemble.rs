//! Assembles the whole page as one HTML file, for the installed program and `cargo xtask dist --single-file`.
//!
//! Each file that the app loads becomes a `link` with the file's path as its ID. `address_of` in
//! `src/ui/browser.rs` looks them up.

use crate::article::{self, Article};
use anyhow::{Context, Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine};
use std::fs;
use std::path::Path;

const TOKENS: &str = "www/tokens.css";

/// Returns `index.html` with everything inlined. `bindings` is wasm-bindgen's output folder.
pub fn page(root: &Path, bindings: &Path) -> Result<String> {
    let mut page = String::new();
    for line in read(&root.join("index.html"))?.lines() {
        let file = || root.join(attribute(line, "href").or(attribute(line, "src")).unwrap_or(""));
        page += &match attribute(line, "rel") {
            Some("manifest" | "preload" | "copy-file" | "copy-dir" | "rust") => continue,
            Some("icon") => with_icon(root, line)?,
            // The articles share the app's tokens and font, and must come before all its other parts.
            None if line.contains("<title>") => {
                style(root, &root.join(TOKENS))? + &articles(root)? + line
            }
            Some("css") if line.contains(TOKENS) => continue,
            Some("css") => style(root, &file())?,
            None if line.contains("<script") => format!("<script>{}</script>", read(&file())?),
            // The large parts come last, so that the loading text shows early.
            None if line == "</body>" => assets(root)? + &program(bindings)? + line,
            None => line.to_owned(),
            Some(other) => bail!("cannot inline rel=\"{other}\" in index.html"),
        };
        page.push('\n');
    }
    Ok(page)
}

/// Returns the two HTML tags that hold the JavaScript glue and the compressed wasm. `www/boot.js` starts the program from
/// them.
fn program(bindings: &Path) -> Result<String> {
    let glue = inline_module(&read(&bindings.join("quorumscope.js"))?);
    let wasm = fs::read(bindings.join("quorumscope_bg.wasm")).context("cannot read the wasm")?;
    let wasm =
        BASE64_STANDARD.encode(miniz_oxide::deflate::compress_to_vec_zlib(&stripped(&wasm)?, 6));
    Ok(format!(
        "{glue}<meta name=\"program-wasm\" data-compression=\"deflate\" content=\"data:;base64,{wasm}\">\n"
    ))
}

/// Wraps wasm-bindgen's JavaScript in an inline module, because a file hosted on Canvas may run inline scripts, but none
/// from a data URL. An inline module can't be imported, so it stores wasm-bindgen's entry point as a property of its own
/// `script` element.
fn inline_module(glue: &str) -> String {
    format!(
        "<script type=\"module\" id=\"program-glue\">{glue}
const ownTag = document.getElementById('program-glue');
ownTag.program = {{ default: __wbg_init }};
ownTag.dispatchEvent(new Event('quorumscope-evaluated'));
</script>\n"
    )
}

/// Drops the custom sections, such as the functions' names. A section is an id byte, a LEB128 size and the content.
fn stripped(wasm: &[u8]) -> Result<Vec<u8>> {
    let (header, mut rest) = wasm.split_at_checked(8).context("the wasm has no header")?;
    let mut kept = header.to_vec();
    while let [id, tail @ ..] = rest {
        let digits = 1 + tail.iter().take_while(|byte| **byte >= 0x80).count();
        let size =
            tail.iter().take(digits).rfold(0, |size, byte| size << 7 | usize::from(byte & 0x7f));
        let (section, after) =
            rest.split_at_checked(1 + digits + size).context("the wasm is cut off")?;
        if *id != 0 {
            kept.extend(section);
        }
        rest = after;
    }
    Ok(kept)
}

fn assets(root: &Path) -> Result<String> {
    let json = |path: &str| data("application/json", &root.join(path));
    let mut html = link("lessons.json", &json("www/lessons.json")?);
    for name in names(&root.join("lessons"), ".json")? {
        let path = format!("lessons/{name}");
        html += &link(&path, &json(&path)?);
    }
    // SVG's `use` rejects data URLs. The prefix keeps the symbols' IDs apart from the app's.
    let pictures = read(&root.join("www/lesson-pictures.svg"))?.replace(" id='", " id='picture-");
    html += &link("lesson-pictures.svg#", "#picture-");
    html += &format!("<div hidden>{pictures}</div>\n");
    Ok(html + &blob("licenses.html", "text/html", &with_icon(root, &licenses(root)?)?))
}

/// Returns the license notices as an HTML page. A plain text file can't name a favicon, so the browser would request one
/// from the host.
pub fn licenses(root: &Path) -> Result<String> {
    let font = read(&root.join("www/fonts/inter-license.txt"))?;
    let notices = escape(&format!("{}\n{font}", read(&root.join("www/licenses.txt"))?));
    Ok(read(&root.join("www/licenses.html"))?.replacen("<!-- notices -->", &notices, 1))
}

/// Embeds the guide and the systems page, with the script that shows one of them in place of the app.
fn articles(root: &Path) -> Result<String> {
    let mut html = String::new();
    for name in article::NAMES {
        let article = Article::read(root, name)?;
        let head = format!("<style>{}</style><script>{}</script>", article.styles, article.script);
        let text = escape(&with_icon(root, &article.page(&head))?);
        html += &format!("<link id=\"{name}.html\" data-article='{text}'>\n");
    }
    Ok(format!("{html}<script>{}</script>\n", read(&root.join("www/single-file.js"))?))
}

/// Returns HTML that embeds `text` as a blob URL, for a file that opens in its own tab. A data URL won't do, because
/// browsers refuse to navigate to one.
fn blob(id: &str, media_type: &str, text: &str) -> String {
    format!(
        "<link id=\"{id}\" data-text='{}'><script>{{
  const link = document.getElementById('{id}');
  link.href = URL.createObjectURL(new Blob([link.dataset.text], {{ type: '{media_type};charset=utf-8' }}));
}}</script>\n",
        escape(text)
    )
}

fn with_icon(root: &Path, html: &str) -> Result<String> {
    Ok(html.replace("icon.svg", &data("image/svg+xml", &root.join("www/icon.svg"))?))
}

fn style(root: &Path, file: &Path) -> Result<String> {
    let mut css = read(file)?;
    let folder = root.join("www/fonts");
    for name in names(&folder, ".woff2")? {
        css = css.replace(&name, &data("font/woff2", &folder.join(&name))?);
    }
    Ok(format!("<style>{css}</style>"))
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

fn link(id: &str, address: &str) -> String {
    format!("<link id=\"{id}\" href=\"{address}\">\n")
}

/// Escapes text for HTML content, or for an attribute in single quotes. Double quotes stay as they are, because the figures
/// contain thousands of them.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('\'', "&#39;")
}

/// Returns a file as a data URL.
fn data(media_type: &str, file: &Path) -> Result<String> {
    let bytes = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    Ok(format!("data:{media_type};base64,{}", BASE64_STANDARD.encode(bytes)))
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))
}

/// Lists the names of the files in `folder` that end with `ending`, sorted so that builds are reproducible.
fn names(folder: &Path, ending: &str) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.extend(entry?.file_name().into_string().ok().filter(|name| name.ends_with(ending)));
    }
    names.sort();
    Ok(names)
}
