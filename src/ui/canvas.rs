//! Paints exported pictures on a canvas. Unlike an SVG image, a canvas can use the page's font and loads
//! nothing, so no content security policy blocks it.

use crate::depiction::{Anchor, px};
use crate::export::{Element, Encoded, Paint, Picture, Rasterizer};
use crate::text::page::export;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use js_sys::{Array, Object, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

/// How far a color channel that is read back may differ from what was painted. Some privacy settings add noise that
/// nobody can see.
const NOISE_MAX: u8 = 16;

pub(crate) fn create() -> Option<HtmlCanvasElement> {
    Some(super::browser::document()?.create_element("canvas").ok()?.unchecked_into())
}

/// Returns true if reading a canvas gives different pixels than were painted, as in Firefox with
/// `privacy.resistFingerprinting`. Don't cache the result, because the user can allow real reads.
pub(crate) fn is_scrambled() -> bool {
    let read_back = || {
        let context = context(&create()?).ok()?;
        context.set_fill_style_str("rgb(40,120,200)");
        context.fill_rect(0.0, 0.0, 4.0, 4.0);
        Some(context.get_image_data(0.0, 0.0, 4.0, 4.0).ok()?.data().0)
    };
    read_back().is_some_and(|bytes| {
        let painted = [40, 120, 200, 255].into_iter().cycle();
        bytes.into_iter().zip(painted).any(|(read, painted)| read.abs_diff(painted) > NOISE_MAX)
    })
}

/// Resizes the canvas to the size of the picture's PNG, and paints it.
pub(crate) fn paint(canvas: &HtmlCanvasElement, picture: &Picture) -> Result<(), JsValue> {
    paint_sized(canvas, picture, picture.png_size())
}

impl Rasterizer for HtmlCanvasElement {
    fn png(&self, picture: &Picture) -> Encoded {
        let address = paint(self, picture).and_then(|()| self.to_data_url()).map_err(message)?;
        let data = address.strip_prefix("data:image/png;base64,").ok_or(export::NO_PNG)?;
        Ok(STANDARD.decode(data).map_err(|error| error.to_string())?)
    }

    fn rgba(&self, pictures: &[Picture], size: [u16; 2]) -> Encoded<Vec<Vec<u8>>> {
        let [width, height] = size.map(f64::from);
        let mut painted = Vec::new();
        for picture in pictures {
            paint_sized(self, picture, size.map(u32::from)).map_err(message)?;
            let pixels = context(self).and_then(|it| it.get_image_data(0.0, 0.0, width, height));
            painted.push(pixels.map_err(message)?.data().0);
        }
        Ok(painted)
    }
}

/// Returns what the browser says about an exception.
fn message(error: JsValue) -> String {
    error
        .dyn_into::<js_sys::Error>()
        .map_or_else(|_| export::NO_CANVAS.to_owned(), |it| it.message().into())
}

fn context(canvas: &HtmlCanvasElement) -> Result<CanvasRenderingContext2d, JsValue> {
    // Without this, Chromium leaves the GPU after a few reads, and every edge changes in mid-animation.
    let options = Object::new();
    Reflect::set(&options, &"willReadFrequently".into(), &JsValue::TRUE)?;
    Ok(canvas
        .get_context_with_context_options("2d", &options)?
        .ok_or(JsValue::NULL)?
        .unchecked_into())
}

fn paint_sized(
    canvas: &HtmlCanvasElement,
    picture: &Picture,
    [width, height]: [u32; 2],
) -> Result<(), JsValue> {
    let scale = f64::from(width) / pixels(picture.size.width);
    canvas.set_width(width);
    canvas.set_height(height);
    let context = context(canvas)?;
    // Hinting would make small text wider than its box.
    Reflect::set(&context, &"textRendering".into(), &"geometricPrecision".into())?;
    context.scale(scale, scale)?;
    paint_all(&context, &picture.elements)
}

fn paint_all(context: &CanvasRenderingContext2d, elements: &[Element]) -> Result<(), JsValue> {
    elements.iter().try_for_each(|element| match element {
        Element::Group(by, members) => {
            context.translate(pixels(by.x), pixels(by.y))?;
            paint_all(context, members)?;
            context.translate(-pixels(by.x), -pixels(by.y))
        }
        Element::Path(path, paint) => shape(context, &Path2d::new_with_path_string(path)?, paint),
        Element::Text(label, color) => {
            context.set_font(&format!(
                "{} {}px 'Inter Subset',Arial,sans-serif",
                label.weight,
                px(label.size)
            ));
            context.set_text_align(if label.anchor == Anchor::Middle {
                "center"
            } else {
                label.anchor.word()
            });
            context.set_fill_style_str(&color.to_string());
            context.fill_text(&label.text, pixels(label.place.x), pixels(label.place.y))
        }
    })
}

fn shape(context: &CanvasRenderingContext2d, path: &Path2d, paint: &Paint) -> Result<(), JsValue> {
    if let Some(color) = paint.fill {
        context.set_fill_style_str(&color.to_string());
        context.set_global_alpha(if paint.is_translucent { Paint::TINT } else { 1.0 });
        context.fill_with_path_2d(path);
        context.set_global_alpha(1.0);
    }
    if let Some((color, width)) = paint.stroke {
        let dashes: Array = paint.dashes.iter().copied().map(JsValue::from).collect();
        context.set_line_dash(&dashes)?;
        context.set_line_width(pixels(width));
        context.set_stroke_style_str(&color.to_string());
        context.stroke_with_path(path);
    }
    Ok(())
}

fn pixels(tenths: i32) -> f64 {
    f64::from(tenths) / 10.0
}
