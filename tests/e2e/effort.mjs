// Some tests repeat one flow over a matrix, such as lessons by screens. `cargo xtask test` runs a share of each
// matrix, and `--thorough` runs all of it.

export const THOROUGH = Boolean(process.env.QUORUMSCOPE_THOROUGH);

/** Returns one column's rows. Over all `turns` columns, each row comes up once. */
export const share = (rows, turn, turns) => rows.filter((_, at) => THOROUGH || at % turns === turn);
