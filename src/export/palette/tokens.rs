//! Reads colors from `www/tokens.css` at compile time, so the style sheet adds nothing to the program.

const STYLES: &[u8] = include_bytes!("../../../www/tokens.css");

/// One color theme: the style sheet's bytes, from the start of that theme's block.
#[derive(Clone, Copy)]
pub(super) struct Theme(&'static [u8]);

impl Theme {
    pub const LIGHT: Self = Self(after(STYLES, &["color-scheme: light;"]));
    pub const DARK: Self = Self(after(STYLES, &["color-scheme: dark;"]));

    /// Returns the first value of `--name`, which must have the form `#rrggbb`.
    pub const fn color(self, name: &str) -> u32 {
        let (digits, _) = after(self.0, &["--", name, ": #"]).split_at(6);
        match u32::from_str_radix(as_text(digits), 16) {
            Ok(rgb) => rgb,
            Err(_) => panic!("a color in www/tokens.css needs six hexadecimal digits"),
        }
    }

    pub const fn colors<const N: usize>(self, names: [&str; N]) -> [u32; N] {
        let (mut colors, mut at) = ([0; N], 0);
        while at < N {
            colors[at] = self.color(names[at]);
            at += 1;
        }
        colors
    }
}

const fn as_text(bytes: &[u8]) -> &str {
    match str::from_utf8(bytes) {
        Ok(text) => text,
        Err(_) => "",
    }
}

/// Finds the first place where `text` has all `parts` one after another, and returns the text after it.
const fn after(mut text: &'static [u8], parts: &[&str]) -> &'static [u8] {
    while let [_, later @ ..] = text {
        if let Some(rest) = strip_prefixes(text, parts) {
            return rest;
        }
        text = later;
    }
    panic!("www/tokens.css lacks a color that the exports need")
}

const fn strip_prefixes(mut text: &'static [u8], mut parts: &[&str]) -> Option<&'static [u8]> {
    while let [part, later @ ..] = parts {
        let mut wanted = part.as_bytes();
        while let [byte, others @ ..] = wanted {
            match text {
                [first, rest @ ..] if *first == *byte => (text, wanted) = (rest, others),
                _ => return None,
            }
        }
        parts = later;
    }
    Some(text)
}
