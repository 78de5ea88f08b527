//! Serves a folder on localhost, with the headers that docs/using/deploy.md asks of a host.

use crate::hashed;
use anyhow::{Context, Result, anyhow, bail};
use percent_encoding::percent_decode_str;
use socket2::SockRef;
use std::collections::HashMap;
use std::net::{Ipv4Addr, TcpListener};
use std::ops::RangeInclusive;
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::UNIX_EPOCH;
use std::{fs, io};
use tiny_http::{Header, Request, Response};

/// A strict policy, to make sure the page works on hosts that set one.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
     style-src 'self'; font-src 'self'; img-src 'self' data: blob:; connect-src 'self'; manifest-src 'self'; \
     worker-src 'self'; base-uri 'none'; form-action 'none'";

/// A second address of every site, to test serving the page from a subfolder.
pub const SUB_PATH: &str = "/a/folder/below/";

/// A `Content-Encoding`, and the function that applies it.
#[derive(Clone, Copy)]
pub struct Encoding {
    pub name: &'static str,
    pub compress: fn(&[u8]) -> Result<Vec<u8>>,
}

pub struct Site {
    pub folder: PathBuf,
    /// Compresses responses, as public hosts do.
    pub encoding: Option<Encoding>,
    /// True for the single-file page, which the strict policy would block.
    pub has_inline_scripts: bool,
}

impl Site {
    pub fn of(folder: PathBuf) -> Self {
        Self { folder, encoding: None, has_inline_scripts: false }
    }

    /// Returns the file for a URL's path, unless that leads out of the folder.
    fn file(&self, path: &str) -> Option<PathBuf> {
        let path = percent_decode_str(path.split('?').next()?).decode_utf8().ok()?;
        let inside = Path::new(path.strip_prefix(SUB_PATH).or(path.strip_prefix('/'))?);
        if !inside.components().all(|part| matches!(part, Component::Normal(_))) {
            return None;
        }
        let file = self.folder.join(inside);
        Some(if file.is_dir() { file.join("index.html") } else { file })
    }
}

/// A server that runs in the background until the process exits.
pub struct Server {
    port: u16,
    thread: JoinHandle<io::Result<()>>,
}

impl Server {
    /// Serves `site` on the first free port in `ports`.
    ///
    /// # Errors
    /// Fails if the folder has no index.html or no port is free.
    pub fn start(site: Site, ports: RangeInclusive<u16>) -> Result<Self> {
        if !site.folder.join("index.html").is_file() {
            bail!("there is no page in {}; run `cargo xtask dist`", site.folder.display());
        }
        let (first, last) = (*ports.start(), *ports.end());
        let listener = ports
            .into_iter()
            .find_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok())
            .with_context(|| {
                format!("no port from {first} to {last} is free; choose another with --port")
            })?;
        let port = listener.local_addr().context("cannot read the server's port")?.port();
        // Connections inherit this. Without it, most answers would wait 40 ms for an acknowledgment.
        SockRef::from(&listener).set_tcp_nodelay(true)?;
        let host = Arc::new(Host { site, compressed: Mutex::default() });
        let server =
            tiny_http::Server::from_listener(listener, None).map_err(|error| anyhow!(error))?;
        let thread = thread::spawn(move || {
            loop {
                let (request, host) = (server.recv()?, Arc::clone(&host));
                // Compressing one file must not hold up the other requests.
                thread::spawn(move || host.answer(request));
            }
        });
        Ok(Self { port, thread })
    }

    /// Returns the URL for `mount`.
    pub fn address(&self, mount: &str) -> String {
        format!("http://{}:{}{mount}", Ipv4Addr::LOCALHOST, self.port)
    }

    pub fn is_running(&self) -> bool {
        !self.thread.is_finished()
    }

    /// Blocks until the process is terminated.
    pub fn wait(self) -> Result<()> {
        Ok(self.thread.join().map_err(|_| anyhow!("the server crashed"))??)
    }
}

struct Host {
    site: Site,
    /// The compressed contents of each file served so far. They're cached because compressing at maximum quality takes
    /// seconds, which a benchmark must not measure twice.
    compressed: Mutex<HashMap<PathBuf, Vec<u8>>>,
}

impl Host {
    fn answer(&self, request: Request) -> Result<()> {
        let file = self.site.file(request.url()).unwrap_or_default();
        let Ok(content) = fs::read(&file) else {
            return Ok(request.respond(Response::empty(404))?);
        };
        let tag = tag(&file)?;
        let is_known = request
            .headers()
            .iter()
            .any(|header| header.field.equiv("if-none-match") && header.value == *tag);
        let (status, body) =
            if is_known { (304, Vec::new()) } else { (200, self.encoded(&file, content)?) };
        let response = Response::new(
            status.into(),
            self.headers(&file, &tag),
            &body[..],
            Some(body.len()),
            None,
        );
        // A static host sends each file's length, not chunks.
        Ok(request.respond(response.with_chunked_threshold(usize::MAX))?)
    }

    fn headers(&self, file: &Path, tag: &str) -> Vec<Header> {
        let mut headers = vec![
            ("content-type", content_type(file)),
            ("cache-control", caching(file)),
            ("etag", tag),
            ("x-content-type-options", "nosniff"),
        ];
        if !self.site.has_inline_scripts {
            headers.push(("content-security-policy", CONTENT_SECURITY_POLICY));
        }
        if let Some(encoding) = self.site.encoding {
            headers.push(("content-encoding", encoding.name));
        }
        headers.into_iter().flat_map(|(name, value)| Header::from_bytes(name, value)).collect()
    }

    fn encoded(&self, file: &Path, content: Vec<u8>) -> Result<Vec<u8>> {
        let Some(Encoding { compress, .. }) = self.site.encoding else { return Ok(content) };
        let mut known = self.compressed.lock().map_err(|_| anyhow!("compressing has crashed"))?;
        if !known.contains_key(file) {
            known.insert(file.to_owned(), compress(&content)?);
        }
        Ok(known[file].clone())
    }
}

/// Returns an `ETag` that changes whenever the file is written.
fn tag(file: &Path) -> Result<String> {
    let written = fs::metadata(file)?.modified()?.duration_since(UNIX_EPOCH)?;
    Ok(format!("\"{}\"", written.as_nanos()))
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|ending| ending.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css",
        Some("js" | "mjs") => "text/javascript",
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        Some("txt") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

/// Returns the `Cache-Control` value. Content-hashed files are immutable, which also lets browsers reuse
/// compiled code.
fn caching(file: &Path) -> &'static str {
    if hashed::has_hash(file) { "public, max-age=31536000, immutable" } else { "no-cache" }
}

#[cfg(test)]
mod tests {
    use super::{SUB_PATH, Server, Site, caching};
    use std::fs;
    use std::io::{Read, Write};
    use std::net::TcpStream;
    use std::path::{Path, PathBuf};

    /// Creates a folder with a page, next to a file that must stay private.
    fn folder(name: &str) -> PathBuf {
        let outer = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        let folder = outer.join("site");
        fs::create_dir_all(&folder).expect("prepares");
        fs::write(outer.join("private.txt"), "private").expect("prepares");
        fs::write(folder.join("index.html"), "the page").expect("prepares");
        fs::write(folder.join("program.wasm"), "").expect("prepares");
        folder
    }

    fn clean_up(folder: &Path) {
        fs::remove_dir_all(folder.parent().expect("is inside another")).expect("cleans up");
    }

    /// Returns a response's head and body.
    fn get(server: &Server, path: &str) -> (String, Vec<u8>) {
        let mut connection = TcpStream::connect(("127.0.0.1", server.port)).expect("connects");
        write!(connection, "GET {path} HTTP/1.0\r\n\r\n").expect("asks");
        let mut answer = Vec::new();
        connection.read_to_end(&mut answer).expect("answers");
        let end = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("has a head");
        (String::from_utf8_lossy(&answer[..end]).into_owned(), answer[end + 4..].to_vec())
    }

    #[test]
    fn answers_as_a_static_host_does() {
        let folder = folder("host");
        let server = Server::start(Site::of(folder.clone()), 0..=0).expect("starts");
        for path in ["/", "/?query", SUB_PATH] {
            let (head, body) = get(&server, path);
            assert_eq!(body, b"the page", "{path}");
            assert!(head.contains("content-security-policy: default-src 'none'"), "{head}");
        }
        let (head, _) = get(&server, &format!("{SUB_PATH}program.wasm"));
        assert!(head.contains("content-type: application/wasm"), "{head}");
        for path in ["/none.js", "/../private.txt", "/%2e%2e/private.txt"] {
            assert!(get(&server, path).0.contains(" 404 "), "{path}");
        }
        clean_up(&folder);
    }

    #[test]
    fn compresses_and_allows_inline_scripts_if_asked() {
        let folder = folder("options");
        let encoding =
            Some(super::Encoding { name: "br", compress: |plain| Ok(plain[..3].to_vec()) });
        let site = Site { folder: folder.clone(), encoding, has_inline_scripts: true };
        let (head, body) = get(&Server::start(site, 0..=0).expect("starts"), "/");
        assert!(
            head.contains("content-encoding: br") && !head.contains("security-policy"),
            "{head}"
        );
        assert!(head.contains("Content-Length: 3") && body == b"the", "{head}");
        clean_up(&folder);
    }

    #[test]
    fn only_hashed_files_are_immutable() {
        let kept = ["base-7f2ad10e9c3b5d68.css", "quorumscope-7f2ad10e9c3b5d6_bg.wasm"];
        assert!(kept.iter().all(|name| caching(Path::new(name)).ends_with("immutable")));
        let asked = ["index.html", "icon.svg", "scenario.schema.json", "two-beefed.css"];
        assert!(asked.iter().all(|name| caching(Path::new(name)) == "no-cache"));
    }

    #[test]
    fn refuses_a_folder_without_a_page() {
        let outcome = Server::start(Site::of("no-such-folder".into()), 0..=0);
        assert!(outcome.is_err_and(|error| error.to_string().contains("cargo xtask dist")));
    }
}
