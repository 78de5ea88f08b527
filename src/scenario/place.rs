//! Locations in a file, such as `script[3].put.client`.

use std::fmt;

/// A borrowed path from the root of the file to a value. It doesn't allocate until a problem needs a copy.
#[derive(Clone, Copy, Debug)]
pub enum Place<'a> {
    Root,
    Field(&'a Place<'a>, &'a str),
    Item(&'a Place<'a>, usize),
}

impl<'a> Place<'a> {
    pub const fn field(&'a self, name: &'a str) -> Self {
        Self::Field(self, name)
    }

    pub const fn item(&'a self, at: usize) -> Self {
        Self::Item(self, at)
    }

    pub fn path(&self) -> Path {
        let (mut path, segment) = match self {
            Self::Root => return Path::default(),
            Self::Field(parent, name) => (parent.path(), Segment::Field((*name).to_owned())),
            Self::Item(parent, at) => (parent.path(), Segment::Item(*at)),
        };
        path.0.push(segment);
        path
    }
}

/// An owned path from the root of the file to a value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Path(pub Vec<Segment>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    Field(String),
    Item(usize),
}

impl fmt::Display for Path {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, segment) in self.0.iter().enumerate() {
            match segment {
                Segment::Field(name) if at == 0 => formatter.write_str(name)?,
                Segment::Field(name) => write!(formatter, ".{name}")?,
                Segment::Item(item) => write!(formatter, "[{item}]")?,
            }
        }
        Ok(())
    }
}
