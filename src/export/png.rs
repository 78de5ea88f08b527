//! Rasterizes pictures outside the browser.

mod runs;

use super::{Encoded, Picture, Rasterizer};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::{Database, FaceInfo, ID, Language, Source, Stretch, Style, Weight};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree};
use std::error::Error;
use std::sync::Arc;

const FONT: &[u8] = include_bytes!("../../www/fonts/inter-c6f234d75f231f7e.woff2");
const FAMILY: &str = "Quorumscope";

impl Picture {
    /// Returns a PNG file in the page's font. The system's fonts draw characters that it lacks.
    ///
    /// # Errors
    /// Fails if the picture has no area or can't be encoded.
    pub fn png(&self) -> Result<Vec<u8>, Box<dyn Error>> {
        Ok(Resvg::new()?.paint(self, self.png_size())?.encode_png()?)
    }
}

/// The rasterizer outside the browser. It holds the fonts, which are slow to load.
pub(crate) struct Resvg(FontdbResolver);

impl Resvg {
    pub fn new() -> Result<Self, Box<dyn Error>> {
        let font = wuff::decompress_woff2(FONT)?;
        Ok(Self(FontdbResolver::new(|| with_system_fonts(font))))
    }

    fn paint(
        &self,
        picture: &Picture,
        [width, height]: [u32; 2],
    ) -> Result<Pixmap, Box<dyn Error>> {
        let style_sheet = Some(format!("text {{ font-family: {FAMILY} }}"));
        let options = Options { style_sheet, ..Options::default() };
        let resolvers = Resolvers { font: &self.0, ..Resolvers::default() };
        let parse = |picture: &Picture| Tree::from_str(&picture.svg(), &options, &resolvers);
        let measure = |text: &Picture| Some(parse(text).ok()?.root().bounding_box()?.width());
        let tree = parse(&runs::split(picture, &measure))?;
        let scale = 10.0 * width as f32 / picture.size.width as f32;
        let mut pixels = Pixmap::new(width, height).ok_or(resvg::usvg::Error::InvalidSize)?;
        resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
        Ok(pixels)
    }
}

impl Rasterizer for Resvg {
    fn png(&self, picture: &Picture) -> Encoded {
        Ok(self.paint(picture, picture.png_size())?.encode_png()?)
    }

    fn rgba(&self, picture: &Picture, size: [u16; 2]) -> Encoded {
        Ok(self.paint(picture, size.map(u32::from))?.take())
    }
}

fn with_system_fonts(font: Vec<u8>) -> Database {
    let mut fonts = Database::new();
    // Describe the face here, because the subset lacks the PostScript name that `load_font_data` requires.
    fonts.push_face_info(FaceInfo {
        id: ID::dummy(),
        source: Source::Binary(Arc::new(font)),
        index: 0,
        families: vec![(FAMILY.to_owned(), Language::English_UnitedStates)],
        post_script_name: FAMILY.to_owned(),
        style: Style::Normal,
        weight: Weight::NORMAL,
        stretch: Stretch::Normal,
        monospaced: false,
    });
    let mut system = Database::new();
    system.load_system_fonts();
    // resvg falls back on the first face that has a character, so put the closest matches first.
    let mut faces: Vec<&FaceInfo> = system.faces().collect();
    faces.sort_by_key(|face| {
        let name = &face.post_script_name;
        let is_arial = name.starts_with("Arial") || name.starts_with("LiberationSans");
        let is_unusual = face.style != Style::Normal || face.stretch != Stretch::Normal;
        // Names and values are set in semibold.
        let lightness = face.weight.0.abs_diff(Weight::SEMIBOLD.0);
        (is_unusual, face.monospaced, !is_arial, !name.contains("Sans"), lightness)
    });
    for face in faces {
        fonts.push_face_info(face.clone());
    }
    fonts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::export::{Look, picture::label};
    use crate::scene::{Anchor, Point, Size};

    #[test]
    fn a_missing_character_leaves_the_rest_of_its_line_alone() {
        let left_half = |text: &str| {
            let colors = Look::White.palette();
            let mut picture =
                Picture::new(Size { width: 2_000, height: 300 }, String::new(), colors.ground);
            picture.text(&label(text, Point { x: 0, y: 150 }, Anchor::Start, 200), colors.ink);
            let image = Pixmap::decode_png(&picture.png().unwrap()).unwrap();
            Vec::from_iter(
                image.pixels().chunks(400).flat_map(|row| &row[..200]).map(|it| it.red() < 128),
            )
        };
        let plain = left_half("Bob finds the y");
        assert!(plain.contains(&true));
        assert!(["Bob finds the y₃", "Bob finds the чай"].iter().all(|it| left_half(it) == plain));
    }
}
