/** The project's own rules for Oxlint. `.oxlintrc.json` says where each applies. */
import { posix } from 'node:path';

/** `cli`, `runtimes` and the folders of `src`, as in `crate/ARCHITECTURE.md`. Each may import those before it. */
export const LAYERS = [
  ...['workers', 'engine', 'library', 'runtimes', 'sources', 'share', 'protocols', 'grading', 'cli'],
  ...['state', 'ui', 'site', 'stage', 'panels', 'diagram', 'export', 'puzzles', 'what-if', 'lessons'],
  ...['search', 'workbench', 'teach', 'app', 'embed', 'essay', 'main'],
];

/** Lower layers that a folder must not import either. Nothing imports `cli`. */
const ALSO_FORBIDDEN = { state: ['share'], stage: ['share'], panels: ['stage'], diagram: ['share'] };

/** Files whose layer is not their folder, without their extensions. */
const LAYER_OF_FILE = { adopt: 'ui', later: 'ui', tokens: 'ui', 'forced-colors': 'ui', zoomed: 'ui' };

/** Takes a path from `web`. */
function layerOf(path) {
  const [top] = path.replace(/^src\//, '').split(/[/.]/);
  return LAYER_OF_FILE[top] ?? top;
}

/** Dependencies point one way. */
const layers = {
  create(context) {
    const file = context.filename.replaceAll('\\', '/').replace(/.*\/web\//, '');
    const layer = layerOf(file);
    const rank = LAYERS.indexOf(layer);
    const message = `${layer} is not a layer. Add it to build/config/lint-rules.mjs and to crate/ARCHITECTURE.md.`;
    if (rank < 0) return { Program: (node) => context.report({ node, message }) };
    const forbidden = ['cli', ...LAYERS.slice(rank), ...(ALSO_FORBIDDEN[layer] ?? [])];
    const check = ({ source }) => {
      const path = source?.value ?? source?.quasis?.[0].value.cooked;
      if (!path?.startsWith('.')) return;
      const imported = layerOf(posix.join(posix.dirname(file), path));
      if (imported !== layer && forbidden.includes(imported))
        context.report({ node: source, message: `${layer} must not import ${imported}.` });
    };
    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportAllDeclaration: check,
      ExportNamedDeclaration: check,
    };
  },
};

/**
 * An action reaches the screen a frame later, or many on a slow machine. A test that looks once may see stale
 * state.
 */
const poll = {
  create: (context) => ({
    'CallExpression[callee.name="expect"] :matches(.arguments, .arguments *):matches(AwaitExpression)': (
      node,
    ) =>
      context.report({
        node,
        message:
          'Await expect.poll(() => …) for what is on the page; name anything else before it is compared.',
      }),
  }),
};

export default { meta: { name: 'playground' }, rules: { layers, poll } };
