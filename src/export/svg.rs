//! Writes pictures as SVG that slide programs can read: paths and texts with plain attributes, and no CSS.

use super::{Element, FigureWidth, Paint, Picture};
use crate::checked::saturate;
use crate::depiction::px;

impl Picture {
    /// Returns an SVG document. It asks for Arial, which is about as wide as the page's font and is widely
    /// installed.
    pub fn svg(&self) -> String {
        let (width, height) = (px(self.size.width), px(self.size.height));
        let elements: String = self.elements.iter().map(markup).collect();
        let [stated_width, stated_height] = match self.page_width {
            Some(stated @ FigureWidth::Millimeters(count)) => {
                let tenths = i64::from(self.size.height) * 10 * i64::from(count)
                    / i64::from(self.size.width);
                [stated.to_string(), format!("{}mm", px(saturate(tenths)))]
            }
            _ => [width.clone(), height.clone()],
        };
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" \
             width=\"{stated_width}\" height=\"{stated_height}\" role=\"img\"><title>{}</title>\n\
             <g fill=\"none\" font-family=\"Arial,sans-serif\">\n{elements}</g></svg>\n",
            escape(&self.title)
        )
    }
}

fn markup(element: &Element) -> String {
    match element {
        Element::Path(path, paint) => format!("<path d=\"{path}\"{}/>\n", attributes(paint)),
        Element::Group(by, members) => {
            let members = String::from_iter(members.iter().map(markup));
            format!("<g transform=\"translate({} {})\">\n{members}</g>\n", px(by.x), px(by.y))
        }
        Element::Text(label, color) => format!(
            "<text x=\"{}\" y=\"{}\" text-anchor=\"{}\" font-size=\"{}\" font-weight=\"{}\" fill=\"{color}\">{}</text>\n",
            px(label.place.x),
            px(label.place.y),
            label.anchor.word(),
            px(label.size),
            // SVG 1.1 allows only multiples of 100.
            label.weight / 100 * 100,
            escape(&label.text)
        ),
    }
}

fn attributes(paint: &Paint) -> String {
    let mut out = paint.fill.map(|color| format!(" fill=\"{color}\"")).unwrap_or_default();
    if paint.is_translucent {
        out += &format!(" fill-opacity=\"{}\"", Paint::TINT);
    }
    if let Some((color, width)) = paint.stroke {
        out += &format!(" stroke=\"{color}\" stroke-width=\"{}\"", px(width));
    }
    if !paint.dashes.is_empty() {
        let dashes: Vec<String> = paint.dashes.iter().map(u8::to_string).collect();
        out += &format!(" stroke-dasharray=\"{}\"", dashes.join(" "));
    }
    out
}

/// Returns the HTML that shows `link` inside another page.
pub fn embed_code(link: &str) -> String {
    // A lesson has text beside its stage, so it needs more room than a figure.
    let height = if link.contains("#embed=1&") { 450 } else { 640 };
    format!(
        "<iframe src=\"{}\" title=\"Quorumscope\" width=\"100%\" height=\"{height}\" \
         allow=\"fullscreen; clipboard-write\"></iframe>",
        escape(link)
    )
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
