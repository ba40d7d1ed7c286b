/** The project's own rules for Oxlint. `.oxlintrc.json` says where each applies. */
import { posix } from 'node:path';

/** `cli` and the folders of `src`, as in `src/README.md`. Each may import those before it. */
export const LAYERS = [
  ...['workers', 'files', 'engine', 'sources', 'share', 'library', 'grading', 'cli'],
  ...['state', 'ui', 'site', 'stage', 'panels', 'diagram', 'export', 'puzzles', 'what-if', 'replica'],
  ...['lessons', 'search', 'teach', 'app', 'embed', 'essay', 'main'],
];

/** Stands for the files at the top of a layer. */
const TOP = '.';

/**
 * The folders of `src` whose own folders have an order, each with the map that lists it. A folder may import those
 * before it. Only the files in `top` may stand beside the folders.
 */
const ORDERED = {
  engine: {
    map: 'src/README.md',
    folders: ['pkg', 'protocol', 'core', 'words', 'run', 'inquiries', 'playback', 'jobs', TOP],
    top: ['simulator', 'worker', 'engine-worker'],
  },
  'sources/logs': {
    map: 'src/README.md',
    folders: ['facts', 'dialects', 'cluster', 'advice', 'losses', 'problems', 'answer', TOP],
    top: ['axis', 'bands', 'playback', 'rebuild'],
  },
  'grading/class': {
    map: 'src/grading/README.md',
    folders: ['names', 'submissions', 'class-list', 'students', 'marks', 'class-table', 'gradebook'],
  },
  state: {
    map: 'src/README.md',
    folders: [TOP, 'browser', 'learner', 'places', 'run', 'inquiries', 'controls'],
    top: ['read-only'],
  },
  stage: {
    map: 'src/stage/README.md',
    folders: [
      ...['layout', 'draw', 'scene', 'figure', 'replicas', 'network', 'messages', 'labels'],
      ...['painter', 'input', 'view', 'export', 'steps', 'guide'],
    ],
  },
  panels: {
    map: 'src/README.md',
    folders: [
      ...['layout', TOP, 'page', 'expression', 'find', 'events', 'machine', 'why', 'settings', 'regions'],
      ...['controls', 'share', 'members', 'client', 'inspector', 'tasks', 'zips', 'sources', 'history'],
      ...['files', 'grader', 'timeline', 'compare', 'gallery', 'presenter'],
    ],
    top: ['programs'],
  },
  puzzles: {
    map: 'src/README.md',
    folders: ['logs', 'figure', 'practice', 'repair', 'draw', 'exam', TOP],
    top: ['puzzles'],
  },
  teach: {
    map: 'src/grading/README.md',
    folders: [
      ...['salts', 'own-task', 'assignment', 'write', 'question-editor', 'submissions'],
      ...['ready', 'marking', 'feedback', 'class-table', 'task-picker', TOP],
    ],
    top: ['teach', 'set-up-part', 'submissions-part', 'write-part'],
  },
  app: {
    map: 'src/README.md',
    folders: ['routes', 'start', 'tour', 'linked-run', 'story', 'stage-area', 'screen-reader', 'page'],
  },
};

/** The folders of `debugger`, as in its own map, each with the highest of the playground's layers that it may import. */
const DEBUGGER_LAYERS = {
  core: 'engine',
  runtimes: 'share',
  formats: 'share',
  protocols: 'share',
  grading: 'grading',
  cli: 'cli',
  panels: 'panels',
  workbench: 'search',
  teach: 'teach',
  page: 'panels',
};

/** The only files outside `debugger` that may import it. Without those imports, the playground stands alone. */
export const DEBUGGER_ENTRIES = [
  'src/main.tsx',
  'cli/main.ts',
  'cli/commands.ts',
  'cli/thread-calls.ts',
  'vite.config.ts',
];

/** Lower layers that a folder must not import either. */
const ALSO_FORBIDDEN = { state: ['share'], stage: ['share'], panels: ['stage'], diagram: ['share'] };

/** These files of the stage only draw plain data. Panels may use them for thumbnails. */
const DRAWING =
  /^src\/stage\/(scene\/.*|draw\/(shapes|svg)|replicas\/frame-scene|layout\/(geometry|layout|partition|trays))$/;

/** Files whose layer is not their folder, without their extensions. */
const LAYER_OF_FILE = {
  'cannot-start': 'workers',
  'add-styles': 'ui',
  later: 'ui',
  tokens: 'ui',
  'forced-colors': 'ui',
  zoomed: 'ui',
};

/** All paths here are from `web`. */
const fileOf = (context) => context.filename.replaceAll('\\', '/').replace(/.*\/web\//, '');

const isInDebugger = (path) => path.startsWith('debugger/');

function layerOf(path) {
  const [top] = path.replace(/^(src|debugger)\//, '').split(/[/.]/);
  return isInDebugger(path) ? `debugger/${top}` : (LAYER_OF_FILE[top] ?? top);
}

const above = (layer, order) => order.slice(order.indexOf(layer) + 1);

/** Undefined for a folder that is no layer. */
function forbiddenFor(layer) {
  const folder = posix.basename(layer);
  const others = folder === 'cli' ? [] : ['cli', 'debugger/cli', ...(ALSO_FORBIDDEN[folder] ?? [])];
  if (LAYERS.includes(layer)) return [...others, ...above(layer, LAYERS)];
  if (!isInDebugger(layer) || !Object.hasOwn(DEBUGGER_LAYERS, folder)) return undefined;

  const inDebugger = above(folder, Object.keys(DEBUGGER_LAYERS)).map((name) => `debugger/${name}`);
  return [...others, ...inDebugger, ...above(DEBUGGER_LAYERS[folder], LAYERS)];
}

/** Reports each relative import for which `mistakeIn` returns a message. */
function checkImports(context, mistakeIn) {
  const check = ({ source }) => {
    const path = source?.value ?? source?.quasis?.[0].value.cooked;
    if (!path?.startsWith('.')) return;

    const message = mistakeIn(posix.join(posix.dirname(fileOf(context)), path));
    if (message) context.report({ node: source, message });
  };
  return {
    ImportDeclaration: check,
    ImportExpression: check,
    ExportAllDeclaration: check,
    ExportNamedDeclaration: check,
  };
}

function mistakeWithin(parent, file, path) {
  const { map, folders, top = [] } = ORDERED[parent];
  const [own, imported] = [file, path].map((one) => {
    const [name, ...below] = posix.relative(`src/${parent}`, one).split('/');
    return below.length === 0 && top.includes(name.split(/[.?]/)[0]) ? TOP : name;
  });

  const unknown = [own, imported].find((folder) => !folders.includes(folder));
  if (unknown) return `Add ${parent}/${unknown} to build/config/lint-rules.mjs and to ${map}.`;

  const isBackward = above(own, folders).includes(imported);
  return (
    isBackward && `${parent}/${own} must not import ${imported === TOP ? path : `${parent}/${imported}`}.`
  );
}

/** Dependencies point one way. */
const layers = {
  create(context) {
    const layer = layerOf(fileOf(context));
    const forbidden = forbiddenFor(layer);
    if (!forbidden) {
      const message = `${layer} is not a layer. Add it to build/config/lint-rules.mjs and to the map of its half.`;
      return { Program: (node) => context.report({ node, message }) };
    }

    return checkImports(context, (path) => {
      if (layer === 'panels' && DRAWING.test(path)) return false;

      const file = fileOf(context);
      const hasBoth = (folder) => [file, path].every((one) => one.startsWith(`src/${folder}/`));
      const parent = Object.keys(ORDERED).find(hasBoth);
      if (parent) return mistakeWithin(parent, file, path);

      const imported = layerOf(path);
      return forbidden.includes(imported) && `${layer} must not import ${imported}.`;
    });
  },
};

/** This holds for the playground's tests and build code too. */
const debuggerEntries = {
  create(context) {
    const file = fileOf(context);
    if (isInDebugger(file) || DEBUGGER_ENTRIES.includes(file)) return {};

    const message = `Only these files may import the debugger: ${DEBUGGER_ENTRIES.join(', ')}.`;
    return checkImports(context, (path) => isInDebugger(path) && message);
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

export default { meta: { name: 'playground' }, rules: { layers, poll, 'debugger-entries': debuggerEntries } };
