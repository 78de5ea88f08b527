//! Pinned versions of external tools, tested to work together. The tests below check that Cargo.lock,
//! Trunk.toml and package.json agree with them.

/// The version of Trunk. Later releases need a newer compiler than this project does.
pub const TRUNK: &str = "0.21.14";

/// The wasm-bindgen CLI. Must match the version in Cargo.lock.
pub const WASM_BINDGEN: &str = "0.2.129";

pub const CARGO_ABOUT: &str = "0.9.3";

/// npm's build of Binaryen, for wasm-opt. Debian's is too old for current rustc output.
pub const BINARYEN: &str = "132.0.0";

/// conda-forge's build of Binaryen, which splits the page and optimizes its parts. Version 121 adds
/// a second function table, which makes the first part about 7 KB larger.
pub const WASM_SPLIT: &str = "118";

/// Minimum Node version for the end-to-end tests.
pub const NODE_MAJOR: u32 = 20;

#[cfg(test)]
const PLAYWRIGHT: &str = "1.65.1";

#[cfg(test)]
const AXE: &str = "4.14.1";

#[cfg(test)]
mod tests {
    use super::{AXE, BINARYEN, PLAYWRIGHT, WASM_BINDGEN};
    use crate::workspace;

    fn read(path: &str) -> String {
        std::fs::read_to_string(workspace::root().join(path)).expect("the file exists")
    }

    #[test]
    fn the_lock_file_holds_the_pinned_wasm_bindgen() {
        let entry = format!("name = \"wasm-bindgen\"\nversion = \"{WASM_BINDGEN}\"\n");
        assert!(
            read("Cargo.lock").replace('\r', "").contains(&entry),
            "Cargo.lock and xtask/src/pins.rs specify different versions of wasm-bindgen"
        );
    }

    #[test]
    fn plain_trunk_asks_for_the_pinned_wasm_opt() {
        let (major, _) = BINARYEN.split_once('.').expect("a version has dots");
        let entry = format!("[tools]\nwasm_opt = \"version_{major}\"\n");
        assert!(
            read("Trunk.toml").replace('\r', "").contains(&entry),
            "Trunk.toml and xtask/src/pins.rs specify different versions of Binaryen"
        );
    }

    #[test]
    fn the_node_packages_are_the_pinned_ones() {
        let manifest = read("tests/e2e/package.json");
        for (package, version) in [("@playwright/test", PLAYWRIGHT), ("axe-core", AXE)] {
            assert!(
                manifest.contains(&format!("\"{package}\": \"{version}\"")),
                "tests/e2e/package.json does not pin {package} {version}"
            );
        }
    }

    #[test]
    fn the_node_lock_file_names_no_registry() {
        assert!(!read("tests/e2e/package-lock.json").contains("\"resolved\""));
    }
}
