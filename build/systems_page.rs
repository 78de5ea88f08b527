//! Renders `docs/systems.md` as a standalone web page. Tested in `tests/docs`.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

const TEMPLATE: &str = include_str!("systems_page.html");

/// Returns the HTML. Relative links become plain text, because the other docs aren't deployed.
pub fn render(markdown: &str) -> String {
    let mut is_external = false;
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).filter(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            is_external = dest_url.contains("://");
            is_external
        }
        Event::End(TagEnd::Link) => is_external,
        _ => true,
    });
    let mut body = String::new();
    html::push_html(&mut body, events);
    // Wide tables scroll sideways, and keyboard users need to focus them for that.
    TEMPLATE.replace("<!-- body -->", &body.replace("<table>", "<table tabindex=\"0\">"))
}
