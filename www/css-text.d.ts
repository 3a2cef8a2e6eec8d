// tools/bundle/bundle.mjs turns a style sheet into a text if its name ends with `?text`.
declare module '*.css?text' {
  const css: string;
  export default css;
}
