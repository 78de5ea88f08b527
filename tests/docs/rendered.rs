//! Checks the docs that the build renders as web pages.

use crate::article::{Article, NAMES};
use crate::pages::{ROOT, read};
use std::collections::BTreeSet;
use std::io;
use std::path::Path;

const FIGURE: &str = "![A & B](guide/a.svg)";

fn page(name: &str) -> String {
    Article::read(Path::new(ROOT), name).unwrap().page("")
}

fn values<'a>(html: &'a str, attribute: &str) -> Vec<&'a str> {
    html.split(&format!(" {attribute}=\"")).skip(1).filter_map(|it| it.split('"').next()).collect()
}

fn render(markdown: &str) -> io::Result<Article> {
    let svg =
        r##"<svg><title>T</title><g fill="#ffffff" stroke="#2457d6"/><g fill="#e9eefa"/></svg>"##;
    Article::render("guide", &|path| {
        Ok(match path {
            "docs/guide.md" => markdown.to_owned(),
            "docs/guide/links.tsv" => "a\texample=x&at=1\tring\tR < N\n".to_owned(),
            "docs/guide/risks.tsv" => "Can it?\tR = 1\tz=a&at=1\n".to_owned(),
            "docs/guide/a.svg" => svg.to_owned(),
            _ => read(path),
        })
    })
}

#[test]
fn every_link_leads_somewhere() {
    let pages = NAMES.map(|name| (format!("{name}.html"), page(name)));
    for (name, html) in &pages {
        let ids = values(html, "id");
        assert_eq!(ids.len(), BTreeSet::from_iter(&ids).len(), "{name} repeats an ID");
        assert_eq!(html.matches("<a ").count(), html.matches("</a>").count(), "{name}");
        for link in values(html, "href") {
            if ["https://", "./#", "icon.svg", "#top"].iter().any(|it| link.starts_with(it)) {
                continue;
            }
            let (file, id) = link.split_once('#').unwrap_or((link, ""));
            let file = if file.is_empty() { name } else { file };
            let (_, target) = pages.iter().find(|(name, _)| name == file).expect(link);
            assert!(id.is_empty() || values(target, "id").contains(&id), "{name}: {link}");
        }
    }
}

#[test]
fn each_answer_in_the_guides_tables_opens_its_run() {
    let (html, runs) = (page("guide"), read("docs/guide/risks.tsv"));
    assert_eq!(html.matches("</a></td>").count(), runs.lines().count());
}

#[test]
fn a_strict_policy_blocks_nothing() {
    for name in NAMES {
        let article = Article::read(Path::new(ROOT), name).unwrap();
        let html = article.page("");
        assert!(!["<style", " style=", "<script"].iter().any(|it| html.contains(it)), "{name}");
        // The single file inlines these.
        assert!(!article.styles.contains("</") && !article.script.contains("</"));
    }
}

#[test]
fn markdown_becomes_its_html() {
    let long = "x".repeat(50);
    let cases = [
        ("# A & B", "<title>A &amp; B"),
        ("R = 1, W > 2", "R\u{a0}=\u{a0}1, W\u{a0}&gt;\u{a0}2"),
        ("## 3. N, R and `W`", "<h2 id=\"3-n-r-and-w\">"),
        ("## One\n## Two", "<a href=\"#two\">Two</a></li></ol></nav>\n<h2 id=\"one\""),
        ("[a](cli.md) [b](systems.md#riak)", "<p>a <a href=\"systems.html#riak\">b</a></p>"),
        ("[a](reference/systems.md)", "<a href=\"systems.html\">"),
        ("[a](../guide.md#terms)", "<a href=\"guide.html#terms\">"),
        ("## Terms\n**CAP theorem**: a", "id=\"term-cap-theorem\""),
        ("## Other\n**CAP theorem**: a", "<p><strong>CAP"),
        (FIGURE, "<svg aria-label=\"A &amp; B\"><g"),
        (FIGURE, "href=\"./#example=x&amp;at=1\""),
        (FIGURE, "href=\"./#lesson=ring\""),
        (&format!("{FIGURE}\n\n*Look.*"), "<figcaption><p>Look.</p>"),
        (&format!("{FIGURE}\n\nGo on."), "</figure>\n<p>Go on.</p>"),
        ("|a|b|\n|-|-:|\n|c|d|", "<td>c</td><td class=\"is-right\">d</td>"),
        ("|a|R = 1|\n|-|-|\n|Can it?|no|", "?</td><td><a href=\"./#z=a&amp;at=1\">no</a></td>"),
        (&format!("|a|b|\n|-|-|\n|{long}|d|"), "<td data-heading=\"b\">d</td>"),
    ];
    for (markdown, expected) in cases {
        let html = render(markdown).unwrap().page("");
        assert!(html.contains(expected), "{markdown}: {html}");
    }
    assert!(render("![b](guide/b.svg)").is_err(), "a figure needs its links");
}

#[test]
fn every_color_of_the_figures_follows_the_theme() {
    let guide = Article::read(Path::new(ROOT), "guide").unwrap();
    let html = guide.page("");
    for property in ["fill", "stroke"] {
        let colors = values(&html, property).into_iter().filter(|it| it.starts_with('#'));
        let colors = Vec::from_iter(colors);
        assert!(!colors.is_empty());
        for color in colors {
            let rule = format!("[{property}=\"{color}\"] {{ {property}: ");
            assert!(guide.styles.contains(&rule), "{rule}");
        }
    }
}
