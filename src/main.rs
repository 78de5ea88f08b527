//! The entry point: mounts the page in a browser, or runs the CLI natively.

#[cfg(target_arch = "wasm32")]
fn main() {
    quorumscope::ui::mount();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    quorumscope::cli::main()
}
