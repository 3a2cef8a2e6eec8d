// Turns rustdoc's JSON into one line for each public item: its name, a tab, and a function (without `fn NAME`) that
// uses the item as a user's program may. tests/native/released/library.rs compiles these functions against today's
// library.
//
// The names: `a::B` is a path, `a::B.c` a field, `a::B::c()` a call, `a::B::C` a variant, a constant or a type of a
// trait, `a::B {..}` a pattern or an `impl` that lists all members, and `a::B: traits` the traits that the type
// implements.

/**
 * A part of rustdoc's JSON, which has no stable types.
 *
 * @typedef {any} Json
 */

const PRELUDE = /^(Option|String|Vec|Box|Clone|Copy|Default|(Partial)?(Eq|Ord)|Send|Sync|Sized|From|Into|Fn\w*)$/;

/** Thrown for a type that a user cannot write, such as a private one. */
class Unnameable extends Error {}

/**
 * @template T
 * @param {() => T} write
 * @param {T} otherwise
 */
function attempt(write, otherwise) {
  try {
    return write();
  } catch (error) {
    if (error instanceof Unnameable) return otherwise;
    throw error;
  }
}

/**
 * The name and the content of a variant of rustdoc's enums.
 *
 * @param {Json} value
 * @returns {[string, Json]}
 */
const variantOf = (value) => (typeof value === 'string' ? [value, null] : Object.entries(value)[0]);
/** @param {string[]} parts */
const angled = (parts) => (parts.length > 0 ? `<${parts.join(', ')}>` : '');
/** @param {Json} item */
const isExhaustive = (item) => !item.attrs.includes('non_exhaustive');

/**
 * All paths of each public item, the shortest first.
 *
 * @param {Json} doc
 * @returns {Map<number, string[]>}
 */
function publicPaths({ index, root }) {
  const paths = new Map();
  /**
   * @param {number} parent
   * @param {string} prefix
   */
  const visit = (parent, prefix) => {
    const { module, enum: enumeration } = index[parent].inner;
    for (const child of module?.items ?? enumeration.variants) {
      const { use, impl } = index[child].inner;
      const { id, name } = use ?? index[child];
      if (use?.is_glob) visit(id, prefix);
      else if (!impl) {
        paths.set(id, [...(paths.get(id) ?? []), prefix + name]);
        if (index[id]?.inner.module) visit(id, `${prefix}${name}::`);
      }
    }
  };
  visit(root, '');
  for (const list of paths.values())
    list.sort((/** @type {string} */ a, /** @type {string} */ b) => a.length - b.length);
  return paths;
}

/** Writes types as source code. */
class Writer {
  /**
   * @param {Json} doc
   * @param {Map<number, string[]>} paths
   * @param {string} self what `Self` stands for
   */
  constructor(doc, paths, self = 'Self') {
    this.doc = doc;
    this.paths = paths;
    this.self = self;
  }

  /** @param {string} self */
  within = (self) => new Writer(this.doc, this.paths, self);

  /**
   * @param {Json} path
   * @returns {string}
   */
  path({ id, args }) {
    const [crate, module, ...rest] = this.doc.paths[id]?.path ?? [];
    const last = rest.at(-1);
    const isPrelude = PRELUDE.test(last) || module === 'result';
    const standard = ['core', 'alloc', 'std'].includes(crate) && (isPrelude ? last : `std::${module}::${last}`);
    const name = this.paths.get(id)?.[0] ?? standard;
    if (!name) throw new Unnameable();
    if (args?.parenthesized) {
      const { inputs, output } = args.parenthesized;
      return `${name}(${inputs.map(this.type).join(', ')})${this.returns(output)}`;
    }
    /** @type {Record<string, Json[]>} */
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const parts = given.map((one) => one.lifetime ?? one.const?.expr ?? this.type(one.type));
    for (const { name: member, binding } of constraints) {
      const { equality, constraint } = binding;
      parts.push(equality ? `${member} = ${this.type(equality.type)}` : `${member}: ${this.bounds(constraint)}`);
    }
    return name + angled(parts);
  }

  /** @param {Json} output */
  returns = (output) => (output ? ` -> ${this.type(output)}` : '');

  /**
   * @param {Json} type
   * @returns {string}
   */
  type = (type) => {
    const [kind, it] = variantOf(type);
    switch (kind) {
      case 'primitive':
        return it === 'never' ? '!' : it;
      case 'generic':
        return it === 'Self' ? this.self : it;
      case 'resolved_path':
        return this.path(it);
      case 'tuple':
        return it.length === 1 ? `(${this.type(it[0])},)` : `(${it.map(this.type).join(', ')})`;
      case 'slice':
        return `[${this.type(it)}]`;
      case 'array':
        // Any other length is an expression, which may name a private constant.
        if (!/^\d+$/.test(it.len)) throw new Unnameable();
        return `[${this.type(it.type)}; ${it.len}]`;
      case 'impl_trait':
        return `impl ${this.bounds(it)}`;
      case 'borrowed_ref':
        return this.reference(it);
      case 'dyn_trait':
        return this.traitObject(it);
      case 'function_pointer':
        return this.functionPointer(it);
      case 'qualified_path': {
        const owner = this.type(it.self_type);
        return it.trait?.path ? `<${owner} as ${this.path(it.trait)}>::${it.name}` : `${owner}::${it.name}`;
      }
      default:
        throw new Unnameable();
    }
  };

  /** @param {Json} reference */
  reference({ lifetime, is_mutable: isMutable, type }) {
    const target = this.type(type);
    const prefix = `&${lifetime ? `${lifetime} ` : ''}${isMutable ? 'mut ' : ''}`;
    // `&dyn A + B` is ambiguous.
    const needsParentheses = /^(dyn|impl) /.test(target);
    return prefix + (needsParentheses ? `(${target})` : target);
  }

  /** @param {Json} object */
  traitObject({ traits, lifetime }) {
    const bounds = traits.map((/** @type {Json} */ { trait }) => this.path(trait));
    if (lifetime) bounds.push(lifetime);
    return `dyn ${bounds.join(' + ')}`;
  }

  /** @param {Json} pointer */
  functionPointer({ sig, generic_params: parameters }) {
    const inputs = sig.inputs.map((/** @type {Json} */ [, input]) => this.type(input));
    const lifetimes = angled(parameters.map((/** @type {Json} */ { name }) => name));
    const binder = lifetimes ? `for${lifetimes} ` : '';
    return `${binder}fn(${inputs.join(', ')})${this.returns(sig.output)}`;
  }

  /**
   * The type of a value, as far as a `let` can name it.
   *
   * @param {Json} type
   */
  value(type) {
    const text = attempt(() => this.type(type), '_');
    return /\bimpl |^!$/.test(text) ? '_' : text;
  }

  /** @param {Json[]} bounds */
  bounds(bounds) {
    const written = bounds.map(({ trait_bound: bound, outlives }) =>
      bound ? attempt(() => (bound.modifier === 'maybe' ? '?' : '') + this.path(bound.trait), '') : outlives,
    );
    return written.filter(Boolean).join(' + ');
  }

  /**
   * `<parameters>(inputs) where …`.
   *
   * @param {Json[]} generics
   * @param {string[]} inputs
   * @param {string[]} more parameters
   */
  head(generics, inputs, more = [], returns = '') {
    const declared = generics.flatMap((one) => one.params).filter((one) => !one.kind.type?.is_synthetic);
    const parameters = declared.map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      return kind.type?.bounds.length > 0 ? `${name}: ${this.bounds(kind.type.bounds)}` : name;
    });
    const all = [...parameters, ...more].sort((a, b) => Number(b[0] === "'") - Number(a[0] === "'"));
    const predicates = generics.flatMap((one) => one.where_predicates).flatMap((one) => one.bound_predicate ?? []);
    const where = predicates.map(({ type, bounds }) => `${this.type(type)}: ${this.bounds(bounds)}`).join(', ');
    return `${angled(all)}(${inputs.join(', ')})${returns}${where && ` where ${where}`}`;
  }

  /**
   * Uses a function, a constant or an associated type.
   *
   * @param {Json} item
   * @param {string} path
   * @param {Json[]} outer
   */
  use(item, path, outer = [], /** @type {string[]} */ more = []) {
    const [kind, it] = variantOf(item.inner);
    if (kind === 'assoc_type') return `${this.head(outer, [`_: &${path}`], more)} {}`;
    if (kind !== 'function') return `${this.head(outer, [], more)} { let _: &${this.value(it.type)} = &${path}; }`;
    /** @type {string[]} */
    const types = it.sig.inputs.map((/** @type {Json} */ [, type]) => attempt(() => this.type(type), ''));
    const names = types.map((type, at) => (type ? String.fromCharCode(97 + at) : 'todo!()'));
    const inputs = types.flatMap((type, at) => (type ? `${names[at]}: ${type}` : []));
    const own = parameterNames(it.generics).filter((name) => name[0] !== "'");
    const call = `${path}${own.length > 0 ? `::${angled(own)}` : ''}(${names.join(', ')})`;
    const result = it.sig.output ? `let _: ${this.value(it.sig.output)} = ` : '';
    return `${this.head([...outer, it.generics], inputs, more)} { ${result}${call}; }`;
  }
}

/**
 * @param {Json} generics
 * @returns {string[]}
 */
function parameterNames(generics) {
  return generics.params.flatMap((/** @type {Json} */ one) => (one.kind.type?.is_synthetic ? [] : one.name));
}

/**
 * The public fields of a struct or a variant, and whether a pattern can list them all.
 *
 * @param {Json} item
 * @param {Json} index
 */
function fieldsOf(item, index) {
  const [shape, it] = variantOf(variantOf(item.inner)[1].kind);
  /** @type {(number | null)[]} */
  const ids = shape === 'tuple' ? it : (it?.fields ?? []);
  const fields = ids.flatMap((id) => (id === null ? [] : { name: index[id].name, type: index[id].inner.struct_field }));
  return { shape, fields, isComplete: isExhaustive(item) && !it?.has_stripped_fields && !ids.includes(null) };
}

/**
 * A pattern for a struct or a variant.
 *
 * @param {string} path
 * @param {ReturnType<typeof fieldsOf>} form
 */
function pattern(path, { shape, fields, isComplete }) {
  const parts = fields.map(({ name }) => (shape === 'tuple' ? `_${name}` : name));
  const list = [...parts, ...(isComplete ? [] : ['..'])].join(', ');
  if (shape === 'tuple') return `${path}(${list})`;
  return list ? `${path} { ${list} }` : path;
}

/**
 * @param {Json} item a struct or an enum
 * @param {string} path
 * @param {Writer} outside
 * @returns {Generator<string[]>}
 */
function* typeLines(item, path, outside) {
  const [kind, it] = variantOf(item.inner);
  const self = path + angled(parameterNames(it.generics));
  const writer = outside.within(self);
  const head = writer.head([it.generics], [`it: &${self}`]);
  yield* kind === 'struct' ? fieldLines(item, path, head, writer) : variantLines(item, path, head, writer);

  /** @type {Json[]} */
  const impls = it.impls.map((/** @type {number} */ id) => writer.doc.index[id].inner.impl);
  for (const impl of impls) {
    if (!impl.trait) yield* memberLines(impl, path, writer);
  }
  // Which traits a generic type has depends on its parameters.
  const isGeneric = self !== path;
  const traits = isGeneric ? [] : promisedTraits(item, impls, writer);
  if (traits.length > 0) yield [`${path}: traits`, `() where ${path}: ${traits.join(' + ')} {}`];
}

/**
 * Reads each field of a struct, and destructures it if it is exhaustive.
 *
 * @param {Json} item
 * @param {string} path
 * @param {string} head of a function whose parameter `it` has this type
 * @param {Writer} writer
 * @returns {Generator<string[]>}
 */
function* fieldLines(item, path, head, writer) {
  const form = fieldsOf(item, writer.doc.index);
  for (const { name, type } of form.fields) {
    yield [`${path}.${name}`, `${head} { let _: &${writer.value(type)} = &it.${name}; }`];
  }
  if (form.isComplete) yield [`${path} {..}`, `${head} { let ${pattern(path, form)} = it; }`];
}

/**
 * Matches each variant of an enum, and all of them without a wildcard if it is exhaustive.
 *
 * @param {Json} item
 * @param {string} path
 * @param {string} head of a function whose parameter `it` has this type
 * @param {Writer} writer
 * @returns {Generator<string[]>}
 */
function* variantLines(item, path, head, writer) {
  const { index } = writer.doc;
  /** @type {Json[]} */
  const variants = item.inner.enum.variants.map((/** @type {number} */ id) => index[id]);
  for (const variant of variants) {
    const name = `${path}::${variant.name}`;
    const form = fieldsOf(variant, index);
    // `pattern` binds the fields of a tuple as `_0`, `_1` and so on.
    const prefix = form.shape === 'tuple' ? '_' : '';
    const types = form.fields.map((field) => `let _: &${writer.value(field.type)} = ${prefix}${field.name}; `);
    yield [name, `${head} { use ${name} as V; if let ${pattern('V', form)} = it { ${types.join('')}} }`];
  }
  const arms = variants.map(({ name }) => `E::${name} { .. } => {} `).join('');
  if (isExhaustive(item)) yield [`${path} {..}`, `${head} { use ${path} as E; match *it { ${arms}} }`];
}

/**
 * Uses each method and constant of an inherent `impl`.
 *
 * @param {Json} impl
 * @param {string} path of its type
 * @param {Writer} writer
 * @returns {Generator<string[]>}
 */
function* memberLines(impl, path, writer) {
  const owner = attempt(() => writer.type(impl.for), '');
  if (!owner) return;
  for (const id of impl.items) {
    const member = writer.doc.index[id];
    const name = `${path}::${member.name}${member.inner.function ? '()' : ''}`;
    yield [name, writer.within(owner).use(member, `<${owner}>::${member.name}`, [impl.generics])];
  }
}

/**
 * The traits of a type that a later release must keep, sorted.
 *
 * @param {Json} item
 * @param {Json[]} impls all that mention the type
 * @param {Writer} writer
 */
function promisedTraits(item, impls, writer) {
  const names = [];
  for (const impl of impls) {
    if (!impl.trait || impl.blanket_impl || impl.is_negative) continue;
    const isForThisType = impl.for.resolved_path?.id === item.id && impl.generics.params.length === 0;
    // Of the auto traits, which rustdoc calls synthetic, only these two count.
    const counts = !impl.is_synthetic || ['Send', 'Sync'].includes(impl.trait.path);
    if (isForThisType && counts) names.push(attempt(() => writer.path(impl.trait), ''));
  }
  // Only the compiler may name the two traits that `derive` adds, and a reference in a bound would need a lifetime.
  return names.filter((name) => name && !/StructuralPartialEq|TrivialClone|&/.test(name)).sort();
}

/**
 * An `impl` with all required members.
 *
 * @param {Json} item a trait
 * @param {string} trait
 * @param {Writer} writer
 */
function implementation(item, trait, writer) {
  const { generics, bounds, items } = item.inner.trait;
  const required = [];
  const where = [`Self: ${writer.bounds(bounds)}`];
  for (const member of items.map((/** @type {number} */ id) => writer.doc.index[id])) {
    const [kind, it] = variantOf(member.inner);
    if (kind === 'assoc_type') {
      const qualified = `<Any as ${trait}>::${member.name}`;
      required.push(`type ${member.name} = ${qualified};`);
      where.push(`${qualified}: ${writer.bounds(it.bounds)}`);
    } else if (kind === 'assoc_const' && !it.value) {
      required.push(`const ${member.name}: ${writer.type(it.type)} = todo!();`);
    } else if (kind === 'function' && !it.has_body) {
      const inputs = it.sig.inputs.map((/** @type {Json} */ [input, type]) => {
        return `${input === 'self' ? input : '_'}: ${writer.type(type)}`;
      });
      required.push(
        `fn ${member.name}${writer.head([it.generics], inputs, [], writer.returns(it.sig.output))} { todo!() }`,
      );
    }
  }
  // The new type borrows its associated types from any other implementation, so none need be made up.
  const parameters = writer.head([generics], [], [`Any: ${trait}`]).replace(/\(\)( where .*)?$/, '');
  return `impl${parameters} ${trait} for Own<Any> where ${where.join(', ')} { ${required.join(' ')} }`;
}

/**
 * @param {Json} item a trait
 * @param {string} path
 * @param {Writer} writer
 * @returns {Generator<string[]>}
 */
function* traitLines(item, path, writer) {
  const { generics, items } = item.inner.trait;
  const trait = path + angled(parameterNames(generics));
  for (const member of items.map((/** @type {number} */ id) => writer.doc.index[id])) {
    const name = `${path}::${member.name}${member.inner.function ? '()' : ''}`;
    yield [name, writer.within('Any').use(member, `<Any as ${trait}>::${member.name}`, [generics], [`Any: ${trait}`])];
  }
  // No user can implement a trait whose required members name a private type.
  const block = attempt(() => implementation(item, trait, writer), '');
  if (block) yield [`${path} {..}`, `() { struct Own<Any>(Any); ${block} }`];
}

/**
 * @param {Json} doc the output of `rustdoc --output-format json --document-hidden-items`
 * @returns {string}
 */
export function rustApi(doc) {
  const paths = publicPaths(doc);
  const writer = new Writer(doc, paths);
  const lines = [];
  for (const [id, all] of paths) {
    lines.push(...all.map((path) => [path, `() { use raft_playground::${path}; }`]));
    const item = doc.index[id];
    const path = all[0];
    const kind = item && variantOf(item.inner)[0];
    if (kind === 'struct' || kind === 'enum') lines.push(...typeLines(item, path, writer));
    if (kind === 'trait') lines.push(...traitLines(item, path, writer));
    if (kind === 'function') lines.push([`${path}()`, writer.use(item, path)]);
    if (kind === 'constant' || kind === 'static') lines.push([`${path}: type`, writer.use(item, path)]);
  }
  return lines
    .map((line) => `${line.join('\t')}\n`)
    .sort()
    .join('');
}
