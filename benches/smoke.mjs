// With `SMOKE=1`, each benchmark does as little as it can. Its figures then mean nothing, but it shows that it still
// fits the page and the program. tests/smoke/bench.test.js runs them all in this way.
export const IS_SMOKE = process.env.SMOKE === '1';
