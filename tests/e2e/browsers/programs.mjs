// Paths to the executables that `cargo xtask` found.

/** Returns the executable path in the environment variable `name`. */
export function program(name) {
  const file = process.env[name];
  if (!file) throw new Error(`${name} is not set; start this through cargo xtask browsers, which sets it`);
  return file;
}
