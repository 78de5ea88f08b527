//! Lists the public paths in rustdoc's JSON: items, fields, variants and inherent methods, under every name
//! that reaches them.
//!
//! The format changes with most Rust versions, and the `rustdoc-types` crate accepts only one. This reads
//! just the few fields it needs, which rarely change. Its test runs the installed rustdoc.

use super::{Paths, Public};
use anyhow::{Context, Result};
use serde_json::Value;

/// Returns the paths of a crate that was documented without its private items.
pub fn of(library: &Value) -> Result<Public> {
    let mut walk = Walk { library, paths: Public::default(), ancestors: Vec::new() };
    let root = walk.item(&library["root"]).context("the root module is missing")?;
    walk.add_members(name(root)?, root)?;
    Ok(walk.paths)
}

struct Walk<'a> {
    library: &'a Value,
    paths: Public,
    /// The items being visited. Modules may re-export each other in a cycle.
    ancestors: Vec<&'a Value>,
}

impl<'a> Walk<'a> {
    /// Looks up an item by its rustdoc ID. Returns `None` for private items and for items of other crates.
    fn item(&self, id: &Value) -> Option<&'a Value> {
        self.library["index"].get(id.to_string())
    }

    fn add(&mut self, path: String, item: &'a Value) -> Result<()> {
        if !self.is_opaque_variant(item) {
            self.add_members(&path, item)?;
            if !self.ancestors.iter().copied().chain([item]).any(is_hidden)
                && let Some(fields) = self.literal_fields(item)?
            {
                let fields = Vec::from_iter(fields).join(", ");
                self.paths.literals.insert(format!("{path} {{ {fields} }}"));
            }
            self.insert(path, item);
        }
        Ok(())
    }

    /// Returns the fields of a struct, if other crates can write it as a literal.
    fn literal_fields(&self, item: &Value) -> Result<Option<Paths>> {
        let alias = &item["inner"]["type_alias"]["type"]["resolved_path"]["id"];
        if let Some(target) = self.item(alias) {
            return self.literal_fields(target);
        }
        let shape = &item["inner"]["struct"]["kind"];
        let has_private_field = match shape.get("plain") {
            Some(named) => named["has_stripped_fields"]
                .as_bool()
                .context("a struct has no `has_stripped_fields`")?,
            None => shape["tuple"].as_array().is_some_and(|ids| ids.contains(&Value::Null)),
        };
        if shape.is_null() || has_private_field || has_attribute(item, "non_exhaustive") {
            return Ok(None);
        }
        self.fields(shape)?.into_iter().map(|field| Ok(Some(name(field)?.to_owned()))).collect()
    }

    fn insert(&mut self, path: String, item: &Value) {
        if self.ancestors.iter().copied().chain([item]).any(is_hidden_module) {
            self.paths.hidden.insert(path.clone());
        }
        self.paths.all.insert(path);
    }

    /// Returns true for a variant that wraps one private type. Other crates can neither build nor read it,
    /// so it promises only its name (docs/contributing/extending.md).
    fn is_opaque_variant(&self, item: &Value) -> bool {
        let fields = item["inner"]["variant"]["kind"]["tuple"].as_array().map(Vec::as_slice);
        let Some([field]) = fields else { return false };
        let Some(field) = self.item(field) else { return false };
        let id = &field["inner"]["struct_field"]["resolved_path"]["id"];
        // The library itself is crate 0.
        let source = self.library["paths"].get(id.to_string());
        let is_foreign = source.is_some_and(|source| source["crate_id"] != 0);
        !id.is_null() && self.item(id).is_none() && !is_foreign
    }

    fn add_members(&mut self, path: &str, item: &'a Value) -> Result<()> {
        if self.ancestors.iter().any(|ancestor| ancestor["id"] == item["id"]) {
            return Ok(());
        }
        self.ancestors.push(item);
        for member in self.members(item)? {
            match member["inner"].get("use") {
                Some(reexport) => self.add_reexport(path, reexport)?,
                None => self.add(format!("{path}::{}", name(member)?), member)?,
            }
        }
        self.ancestors.pop();
        Ok(())
    }

    fn add_reexport(&mut self, parent: &str, reexport: &Value) -> Result<()> {
        let is_glob = reexport["is_glob"].as_bool().context("a re-export has no `is_glob`")?;
        let path = format!("{parent}::{}", name(reexport)?);
        match self.item(&reexport["id"]) {
            Some(target) if is_glob => self.add_members(parent, target),
            Some(target) => self.add(path, target),
            None => {
                self.insert(if is_glob { path + "::*" } else { path }, reexport);
                Ok(())
            }
        }
    }

    fn members(&self, item: &'a Value) -> Result<Vec<&'a Value>> {
        let inner = item["inner"].as_object().and_then(|inner| inner.iter().next());
        // Kinds without details are plain strings.
        let Some((kind, details)) = inner else { return Ok(Vec::new()) };
        let mut members = match kind.as_str() {
            "module" | "trait" => self.items(&details["items"])?,
            "enum" => self.items(&details["variants"])?,
            "union" => self.items(&details["fields"])?,
            "struct" | "variant" => self.fields(&details["kind"])?,
            "type_alias" => match self.item(&details["type"]["resolved_path"]["id"]) {
                Some(target) => self.members(target)?,
                None => Vec::new(),
            },
            _ => Vec::new(),
        };
        if matches!(kind.as_str(), "struct" | "enum" | "union") {
            for block in self.items(&details["impls"])? {
                let block = &block["inner"]["impl"];
                if block["trait"].is_null() {
                    members.extend(self.items(&block["items"])?);
                }
            }
        }
        Ok(members)
    }

    fn fields(&self, shape: &Value) -> Result<Vec<&'a Value>> {
        if shape.is_string() {
            return Ok(Vec::new());
        }
        let named = shape.get("plain").or(shape.get("struct"));
        self.items(named.map_or(&shape["tuple"], |named| &named["fields"]))
    }

    fn items(&self, ids: &Value) -> Result<Vec<&'a Value>> {
        let ids = ids.as_array().with_context(|| format!("expected a list of ids, found {ids}"))?;
        Ok(ids.iter().filter_map(|id| self.item(id)).collect())
    }
}

fn is_hidden_module(item: &Value) -> bool {
    item["inner"].get("module").is_some() && is_hidden(item)
}

fn is_hidden(item: &Value) -> bool {
    has_attribute(item, "doc(hidden)")
}

fn has_attribute(item: &Value, text: &str) -> bool {
    // The form of attributes changes between versions, but their text stays.
    item["attrs"].to_string().contains(text)
}

fn name(item: &Value) -> Result<&str> {
    item["name"].as_str().with_context(|| format!("an item has no name: {item}"))
}

#[cfg(test)]
mod tests {
    use crate::api::{Public, compare_literals};
    use duct::cmd;

    const SOURCE: &str = "
        mod private {
            #[derive(Clone)]
            pub struct Named { pub open: u8, closed: u8, #[doc(hidden)] pub hidden: u8 }
            impl Named { pub fn method() {} pub(crate) fn internal() {} }
            pub struct Unreachable;
        }
        mod globbed { pub const ONE: u8 = 1; pub(crate) const TWO: u8 = 2; }
        pub mod cycle { pub use crate::cycle as again; }
        pub use globbed::*;
        pub use private::Named as Renamed;
        pub use std::rc::Rc;
        pub struct Tuple(u8, pub u8);
        pub type Alias = Tuple;
        pub enum Choice { Unit, #[doc(hidden)] Hidden(u8), Fields { x: u8 } }
        pub trait Trait { fn required(); }
        macro_rules! generate { () => { #[doc(hidden)] pub fn generated() {} } }
        generate!();
    ";
    const EXPECTED: &str = "
        Alias Alias::1 Choice Choice::Fields Choice::Fields::x Choice::Hidden Choice::Hidden::0
        Choice::Unit ONE Rc Renamed Renamed::hidden Renamed::method Renamed::open Trait
        Trait::required Tuple Tuple::1 cycle cycle::again generated
    ";

    fn public(source: &str) -> Public {
        let words = ["-", "--crate-name=q", "--edition=2024", "--output=-", "--cap-lints=allow"];
        let json = cmd("rustdoc", [&words[..], &crate::api::rustdoc::FLAGS].concat())
            .env("RUSTC_BOOTSTRAP", "q")
            .stdin_bytes(source)
            .read()
            .unwrap();
        super::of(&serde_json::from_str(&json).unwrap()).unwrap()
    }

    /// Returns all public paths, and those in hidden modules, each joined by spaces.
    fn paths(source: &str) -> [String; 2] {
        let public = public(source);
        [public.all, public.hidden].map(|paths| Vec::from_iter(paths).join(" ").replace("q::", ""))
    }

    #[test]
    fn finds_hidden_items_and_reexports_but_nothing_private() {
        assert_eq!(paths(SOURCE), [&Vec::from_iter(EXPECTED.split_whitespace()).join(" "), ""]);
    }

    #[test]
    fn knows_which_paths_are_in_hidden_modules() {
        let source = "
            #[doc(hidden)] pub mod app { pub mod msg { pub struct Msg; } pub use std::rc::Rc; }
            pub use app::msg::Msg;
        ";
        assert_eq!(paths(source)[1], "app app::Rc app::msg app::msg::Msg");
    }

    #[test]
    fn a_variant_is_opaque_only_if_its_type_is_private() {
        let source = "
            mod private { pub(crate) enum Closed { One } pub enum Leaks { One } }
            pub enum A { Internal(private::Closed), Queue(private::Closed) }
            pub enum B { Internal(private::Leaks) }
            pub enum C { Internal(String) }
            pub enum D { Internal(u8) }
        ";
        let open = ["B", "C", "D"].map(|it| format!("{it} {it}::Internal {it}::Internal::0"));
        assert_eq!(paths(source)[0], format!("A {}", open.join(" ")));
    }

    #[test]
    fn the_example_in_the_docs_adds_no_path() {
        let page = include_str!("../../../docs/contributing/extending.md");
        let (_, rest) = page.split_once("```rust public-paths").unwrap();
        let (example, _) = rest.split_once("```").unwrap();
        assert_eq!(paths(example)[0], "Model Model::is_playing Msg Msg::Play");
    }

    #[test]
    fn only_a_documented_literal_cannot_grow() {
        // The next release adds the second text at the `$`.
        for (source, addition, is_allowed) in [
            ("pub struct S { pub a: u8, $ }", "pub b: u8", false),
            ("pub struct S { pub a: u8, $ }", "pub(crate) b: u8", false),
            ("pub struct S { pub a: u8, $ }", "#[doc(hidden)] pub b: u8", false),
            ("$ pub struct S { pub a: u8 }", "#[non_exhaustive]", false),
            ("pub struct S(pub u8, $);", "u8", false),
            ("pub struct S$;", "(pub u8)", false),
            ("#[doc(hidden)] pub mod m { pub struct S {$} } pub use m::S;", "a: u8", false),
            ("mod m { pub struct S {$} } pub type T = m::S;", "a: u8", false),
            ("#[doc(hidden)] pub mod m { pub struct S {$} }", "a: u8", true),
            ("pub struct S { a: u8, $ }", "pub b: u8", true),
            ("#[non_exhaustive] pub struct S {$}", "pub a: u8", true),
            ("pub enum E { A, $ }", "B", true),
            ("pub struct S; $", "impl S { pub fn new() {} }", true),
        ] {
            let [old, new] = ["", addition].map(|it| public(&source.replace('$', it)));
            let compared = compare_literals(&old.literals, &new);
            assert_eq!(compared.is_ok(), is_allowed, "{source} with {addition}");
        }
    }

    #[test]
    fn a_new_struct_must_be_able_to_grow() {
        let released = "pub struct Old { pub a: u8 }";
        let listed = public(released).literals;
        for (new, is_allowed) in [
            ("pub struct New { pub a: u8 }", false),
            ("pub struct New { #[doc(hidden)] pub a: u8 }", false),
            ("pub struct New {}", false),
            ("pub struct New(pub u8);", false),
            ("pub struct New();", false),
            ("pub struct New;", false),
            ("mod m { pub struct New; } pub use m::New;", false),
            ("mod m { pub struct S; } pub type New = m::S;", false),
            ("pub struct New { pub a: u8, b: u8 }", true),
            ("pub struct New(pub u8, u8);", true),
            ("#[non_exhaustive] pub struct New { pub a: u8 }", true),
            ("#[non_exhaustive] pub struct New(pub u8);", true),
            ("#[non_exhaustive] pub struct New;", true),
            ("pub(crate) struct New;", true),
        ] {
            let compared = compare_literals(&listed, &public(&format!("{released} {new}")));
            assert_eq!(compared.is_ok(), is_allowed, "{new}");
            if let Err(error) = compared.map_err(|it| it.to_string()) {
                assert!(error.contains("q::New") && !error.contains("q::Old"), "{error}");
                assert!(error.contains("#[non_exhaustive]") && !error.contains("--add"), "{error}");
            }
        }
    }

    #[test]
    fn an_unknown_format_is_an_error() {
        let module = serde_json::json!({"id": 0, "name": "q", "inner": {"module": {"parts": []}}});
        assert!(super::of(&serde_json::json!({"root": 0, "index": {"0": module}})).is_err());
    }
}
