// Builds the service into dist, and what its pages load into dist/web/assets.
// A running service loads files from dist whenever it starts a thread, so the build is made beside dist and then swapped in.
import { execFile } from 'node:child_process';
import {
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompressSync } from 'node:zlib';
import { transformFile } from '@swc/core';
import { build } from 'esbuild';
import { intake } from '#web/pages/custody/intake/texts.ts';
import { LANGUAGES, LOCALES, packTexts } from '#messages';

const root = fileURLToPath(new URL('../', import.meta.url));
const src = join(root, 'src');
const dist = join(root, 'dist');
const require = createRequire(import.meta.url);

const filesIn = (directory) =>
  readdirSync(directory, { recursive: true }).filter((file) => statSync(join(directory, file)).isFile());

/** What processes and threads start from, what the package exports, and what the health check and the benchmarks import. */
const ENTRIES = [
  '{cli,main,registry,app/config,app/english-catalogue}.ts',
  'app/library/*.ts',
  '**/*-worker.ts',
  'engine/{kernel,runtime,http,http/*}/index.ts',
  'custody/lots/lot.commands.ts',
  'governance/voting/ballot.commands.ts',
];

/** Libraries of many small files that every thread or command loads. Bundled, the registry loads with a third less CPU time. */
const BUNDLED = [
  '@hpke/common',
  '@hpke/core',
  '@formatjs/fast-memoize',
  '@formatjs/icu-messageformat-parser',
  '@formatjs/icu-skeleton-parser',
  'diff',
  'intl-messageformat',
  'jose',
  'uuid',
];

const DIST_URL = "import.meta.url.slice(0, import.meta.url.lastIndexOf('/dist/')) + '/dist/'";

/** swc compiles each file, because esbuild emits no decorator metadata. */
async function compile({ path }) {
  const { code } = await transformFile(path, {
    configFile: join(root, '.swcrc'),
    sourceMaps: 'inline',
    sourceFileName: basename(path),
  });
  // Code finds workers and assets relative to its own file, so it is told where that would be.
  const ownUrl = `new URL('./${relative(src, path).replace(/\.tsx?$/, '.js')}', ${DIST_URL}).href`;
  return { contents: code.replaceAll('import.meta.url', ownUrl) };
}

const leaveOut = ({ path }) => (BUNDLED.includes(path) ? undefined : { external: true });

/** Bundled, because every process and thread would otherwise spend most of its start finding a thousand files. */
const compileService = (out) =>
  build({
    entryPoints: globSync(ENTRIES, { cwd: src }).map((file) => join(src, file)),
    outbase: src,
    outdir: out,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    // The names of command classes are part of the log.
    keepNames: true,
    sourcemap: true,
    logLevel: 'warning',
    plugins: [
      { name: 'swc', setup: ({ onLoad }) => onLoad({ filter: /\.tsx?$/ }, compile) },
      { name: 'libraries', setup: ({ onResolve }) => onResolve({ filter: /^[\w@]/ }, leaveOut) },
    ],
  });

const NAMER = 'var __name = (target, value) => ';

/** `keepNames` also renames an arrow function each time one is created, which took a tenth of a page's time. Only classes need it. */
function leaveArrowsUnnamed(out) {
  for (const file of globSync('*.js', { cwd: out }).map((name) => join(out, name))) {
    const code = readFileSync(file, 'utf8');
    if (code.includes(NAMER)) writeFileSync(file, code.replace(NAMER, `${NAMER}!target.prototype ? target : `));
  }
}

function copyLicences(out) {
  const files = BUNDLED.flatMap((name) => globSync(`node_modules/${name}/LICENSE*`, { cwd: root }));
  writeFileSync(
    join(out, 'licences.txt'),
    files.map((file) => `${file}\n\n${readFileSync(join(root, file))}`).join('\n'),
  );
}

/** The catalogues, and what the API reference shows. */
function copyData(out) {
  for (const file of globSync('**/*.json', { cwd: src })) {
    mkdirSync(dirname(join(out, file)), { recursive: true });
    copyFileSync(join(src, file), join(out, file));
  }
}

/** In a process of its own, because it loads the new build, and `npm run start:dev` goes on to run that in this one. */
const writeLibrary = (out) => promisify(execFile)(process.execPath, [join(root, 'scripts/library/write.mjs'), out]);

const CONTAINER_QUERY = /^@container (?:\w+ )?\((min|max)-width: ([\d.]+)r?em\) (\{$.*?^\})/gms;

/** About how much of the window's width the margins around a chart or a story take, in em. */
const MARGINS = 7;

/** Repeats each container query as a media query, for browsers that have none. */
function addMediaQueries({ path }) {
  const css = readFileSync(path, 'utf8');
  if (css.replace(CONTAINER_QUERY, '').includes('@container'))
    throw new Error(`${path}: a container query must be at the top level, and ask for one width in em.`);
  const contents = css.replace(CONTAINER_QUERY, (query, bound, width, rules) => {
    const media = `@media (${bound}-width: ${Number(width) + MARGINS}em) ${rules}`;
    return `${query} @supports not (container-type: inline-size) { ${media} }`;
  });
  return { contents, loader: 'css' };
}

/** The build refuses or rewrites syntax that the oldest browsers lack. `structure/oldest-browsers` checks APIs and CSS. */
const FOR_BROWSERS = {
  bundle: true,
  minify: true,
  format: 'esm',
  target: require('../package.json').browserslist.map((browser) => browser.replace(' ', '')),
  // Otherwise esbuild hides such a pattern in `new RegExp`, where it throws on the phone.
  logOverride: { 'unsupported-regexp': 'error' },
  // esbuild counts `\p{L}` as missing wherever the Unicode tables are not the latest.
  supported: { 'regexp-unicode-property-escapes': true },
  plugins: [{ name: 'container-queries', setup: ({ onLoad }) => onLoad({ filter: /\.css$/ }, addMediaQueries) }],
  external: ['*.woff2'],
  jsx: 'automatic',
  jsxImportSource: 'preact',
  logLevel: 'warning',
};

/** The yard works offline, so its script carries its texts. They are parsed here, which saves the phone the parser. */
function bundleYard(out, language) {
  const texts = packTexts('custody.intake', intake, language);
  return build({
    ...FOR_BROWSERS,
    entryPoints: [join(src, 'web/pages/custody/intake/browser/yard.island.ts')],
    outfile: join(out, `yard-${language}.island.js`),
    define: { YARD_TEXTS: JSON.stringify(texts), YARD_LOCALE: JSON.stringify(LOCALES[language]) },
    alias: { '@formatjs/icu-messageformat-parser': '@formatjs/icu-messageformat-parser/no-parser.js' },
    absWorkingDir: root,
  });
}

async function bundleAssets(out) {
  const scripts = readdirSync(join(src, 'web/browser')).filter((name) =>
    /^[a-z\d-]+\.(island|worker)\.tsx?$/.test(name),
  );
  const entries = [
    'web/site/assets/style.css',
    'web/site/reference/api-reference.css',
    'web/pages/custody/trade/browser/prices.island.ts',
    ...scripts.map((name) => `web/browser/${name}`),
  ];
  await build({
    ...FOR_BROWSERS,
    entryPoints: entries.map((file) => join(src, file)),
    entryNames: '[name]',
    outdir: out,
  });
  await Promise.all(LANGUAGES.map((language) => bundleYard(out, language)));

  const font = dirname(require.resolve('@fontsource-variable/atkinson-hyperlegible-next/package.json'));
  for (const script of ['latin', 'latin-ext']) {
    copyFileSync(
      join(font, `files/atkinson-hyperlegible-next-${script}-wght-normal.woff2`),
      join(out, `${script}.woff2`),
    );
  }
  copyFileSync(join(font, 'LICENSE'), join(out, 'font-licence.txt'));
  copyFileSync(join(dirname(require.resolve('qr')), 'LICENSE'), join(out, 'qr-reader-licence.txt'));
  copyFileSync(join(root, 'node_modules/@hpke/dhkem-x25519/LICENSE'), join(out, 'x25519-licence.txt'));
  for (const name of globSync('*.{svg,webmanifest}', { cwd: join(src, 'web/site/assets') }))
    copyFileSync(join(src, 'web/site/assets', name), join(out, name));

  for (const name of readdirSync(out)) {
    if (/\.(css|js|svg)$/.test(name))
      writeFileSync(join(out, `${name}.br`), brotliCompressSync(readFileSync(join(out, name))));
  }
}

const DAY = 86_400_000;

/** A service that is running loads some chunks of its own build only when it needs them. A package gets none of these. */
const mayBeInUse = (file) =>
  process.env.npm_lifecycle_event !== 'prepare' &&
  /-[A-Z0-9]{8}\.js$/.test(file) &&
  statSync(join(dist, file)).mtimeMs > Date.now() - DAY;

/** File by file: renaming over a file is atomic, whereas swapping two directories leaves a moment without dist. */
function swapIn(staging) {
  // cli.js goes last, because bin/biolithic takes it as the sign of a complete build.
  const built = new Set([...filesIn(staging).filter((file) => file !== 'cli.js'), 'cli.js']);
  for (const file of built) {
    mkdirSync(dirname(join(dist, file)), { recursive: true });
    renameSync(join(staging, file), join(dist, file));
  }
  for (const file of filesIn(dist))
    if (!built.has(file) && !mayBeInUse(file)) rmSync(join(dist, file), { force: true });
}

console.error('Building …');
const startedAt = new Date();
// The built code finds its files by this folder's name.
const staging = join(mkdtempSync(join(root, '.staging-')), 'dist');
const cleanUp = () => rmSync(dirname(staging), { recursive: true, force: true });
const interrupt = () => process.exit(130);
process.once('exit', cleanUp).once('SIGINT', interrupt).once('SIGTERM', interrupt);
await compileService(staging);
leaveArrowsUnnamed(staging);
copyLicences(staging);
copyData(staging);
await Promise.all([writeLibrary(staging), bundleAssets(join(staging, 'web/assets'))]);
// Tests treat the build as stale if a source has changed since then.
utimesSync(join(staging, 'cli.js'), startedAt, startedAt);
swapIn(staging);
// With `npm run start:dev`, this process goes on to run the service, which handles signals itself.
process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
cleanUp();
