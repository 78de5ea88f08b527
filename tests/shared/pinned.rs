//! Compares output with golden files under `tests`.

/// Returns true if `UPDATE_EXPECTED` is set, which rewrites the golden files.
pub fn is_updating() -> bool {
    std::env::var_os("UPDATE_EXPECTED").is_some()
}

/// Asserts that `computed` matches the golden file, or rewrites the file when updating.
pub fn hold(computed: &str, expected: &str, file: &str) {
    if is_updating() {
        let path = format!("{}/tests/{file}", env!("CARGO_MANIFEST_DIR"));
        return std::fs::write(path, computed).expect("a writable file");
    }
    assert_eq!(computed, expected, "to update tests/{file}, set UPDATE_EXPECTED=1");
}
