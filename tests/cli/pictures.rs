//! Exports a run's stage, and reads the texts that a viewer sees.

use crate::piped;
use roxmltree::Document;

#[derive(Debug)]
pub struct Text {
    pub words: String,
    pub x: f64,
    pub y: f64,
    pub color: String,
}

pub struct Still {
    pub width: f64,
    pub height: f64,
    pub texts: Vec<Text>,
    pub warnings: String,
}

impl Still {
    pub fn of(run: &str, options: &str) -> Self {
        let command = ["export", "-", "--to", "stage.svg"].into_iter();
        let ended = piped(&Vec::from_iter(command.chain(options.split_whitespace())), run);
        assert_eq!(ended.code, 0, "{}\n{run}", ended.complaints);
        let document = Document::parse(&ended.output).expect("XML");
        let number = |node: roxmltree::Node<'_, '_>, name: &str| -> f64 {
            node.attribute(name).and_then(|it| it.parse().ok()).expect("a number")
        };
        let texts = document.descendants().filter(|it| it.has_tag_name("text")).map(|it| Text {
            words: it.text().unwrap_or_default().to_owned(),
            x: number(it, "x"),
            y: number(it, "y"),
            color: it.attribute("fill").unwrap_or_default().to_owned(),
        });
        let root = document.root_element();
        let (width, height) = (number(root, "width"), number(root, "height"));
        let texts = texts.collect();
        Self { width, height, texts, warnings: ended.complaints }
    }

    pub fn words(&self) -> Vec<&str> {
        self.texts.iter().map(|it| it.words.as_str()).collect()
    }

    pub fn shows(&self, part: &str) -> bool {
        self.texts.iter().any(|it| it.words.contains(part))
    }

    fn band(&self) -> impl Iterator<Item = &Text> {
        self.texts.iter().filter(|it| it.y > self.height * 7.9 / 9.0)
    }

    /// Returns the caption's text, from the left half of the strip below the cluster's picture.
    pub fn caption(&self) -> String {
        let lines = self.band().filter(|it| it.x < self.width / 2.0);
        Vec::from_iter(lines.map(|it| it.words.as_str())).join(" ")
    }

    /// Returns true if the text `part` appears in the right half of the strip below the cluster's picture.
    pub fn is_marked(&self, part: &str) -> bool {
        self.band().any(|it| it.x > self.width / 2.0 && it.words.contains(part))
    }

    /// Counts the requests in the picture, by the labels that start with a verb such as "put" or "get".
    pub fn requests(&self) -> usize {
        let verbs = ["put", "get", "delete", "merge", "add", "remove"];
        let is_request =
            |it: &&Text| it.words.split(' ').next().is_some_and(|it| verbs.contains(&it));
        self.texts.iter().filter(is_request).count()
    }
}
