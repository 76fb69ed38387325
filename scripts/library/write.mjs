// Writes the package's event and command classes, and the types of all that it exports, into a build.
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROLES } from '#kernel';
import { catalogue } from '#registry.ts';
import { generateProjectionTypes, listReadableEvents } from './projection-types.mjs';
import { commentOn, declareData, typeOf } from './schema-types.mjs';

const dist = process.argv[2];
const library = join(dist, 'app/library');
const { describeLibrary } = await import(pathToFileURL(join(library, 'describe.js')).href);
const { document, commands, reads, options } = await describeLibrary();

const write = (name, ...parts) => writeFileSync(join(library, name), `${parts.flat().join('\n')}\n`);
const unionOf = (names) => names.map((name) => JSON.stringify(name)).join(' | ');
const operationOf = ({ path, method }) => document.paths[path][method];
const jsonTypeOf = ({ content }) => typeOf(content['application/json'].schema);

function answerTypeOf(route) {
  const [, success] = Object.entries(operationOf(route).responses).find(([status]) => status.startsWith('2'));
  return jsonTypeOf(success);
}

/** Those of the path and the query. `Reader` has the two that every read takes. */
function parametersTypeOf(route) {
  const own = operationOf(route).parameters.filter(
    ({ in: place, name }) => place !== 'header' && name !== 'asOf' && name !== 'waitFor',
  );
  const properties = own.map(({ name, schema, description }) => [name, { ...schema, description }]);
  const required = own.filter((one) => one.required).map(({ name }) => name);
  return typeOf({ properties: Object.fromEntries(properties), required });
}

function typeOfOption({ takes }) {
  if (takes === '') return 'boolean';
  if (/^[a-z]+( \| [a-z]+)+$/.test(takes)) return unionOf(takes.split(' | '));
  return { NUMBER: 'number', MILLISECONDS: 'number', SIZE: 'string | number' }[takes] ?? 'string';
}

function declareOption([name, option]) {
  const description = option.default === undefined ? option.help : `${option.help} Default: \`${option.default}\`.`;
  return `${commentOn({ description })}readonly ${name}?: ${typeOfOption(option)} | undefined;`;
}

function writeApiTypes() {
  write(
    'api.d.ts',
    'export interface BiolithicOptions {',
    [...options].map(declareOption),
    '/** Set it to false on all replicas but one, if handlers must run only once. Default: `true`. */',
    'readonly publishesEvents?: boolean | undefined;\n}',
    `export type Role = ${unionOf(ROLES)};`,
    'export type Problem = Data.Problem;',
    'export interface Reads {',
    reads.map(
      (route) =>
        `${commentOn({ description: route.metadata.summary })}'${route.path}': { parameters: ${parametersTypeOf(route)}; answer: ${answerTypeOf(route)} };`,
    ),
    '}',
    `export ${declareData(document.components.schemas)}`,
  );
}

function writeEvents() {
  const events = listReadableEvents();
  write(
    'events.js',
    "import { eventClassOf } from './parts.js';",
    events.map((type) => `export const ${type} = eventClassOf('${type}');`),
  );
  write(
    'events.d.ts',
    "import type { FeedEvent } from '../../projection.js';",
    events.map(
      (type) =>
        `${commentOn(document.components.schemas[`${type}Event`])}export declare class ${type} {}\n` +
        `export interface ${type} extends FeedEvent<'${catalogue.publishedNameOf(type)}'> {}`,
    ),
  );
}

/** This route's body has a class of its own, which is no command's. */
const commandNameOf = ({ metadata: { command } }) =>
  command.name === 'NeighbourAddress' ? 'AddNeighbour' : command.name;

function declareCommand(route) {
  const { summary, description, requestBody } = operationOf(route);
  const values = [parametersTypeOf(route), ...(requestBody ? [jsonTypeOf(requestBody)] : [])].join(' & ');
  const comment = commentOn({
    description: `${summary}. ${description} \`${route.method.toUpperCase()} ${route.path}\``,
  });
  return `${comment}export declare class ${commandNameOf(route)} extends Command<${answerTypeOf(route)}> {\nconstructor(values: ${values}, sender: Sender);\n}`;
}

function writeCommands() {
  write(
    'commands.js',
    "import { Call } from './parts.js';",
    commands.map(
      (route) =>
        `export class ${commandNameOf(route)} extends Call { route = '${route.method.toUpperCase()} ${route.path}'; }`,
    ),
  );
  write(
    'commands.d.ts',
    "import { Command } from '@nestjs/cqrs';",
    "import type { Data } from './api.js';",
    "import type { Sender } from './index.js';",
    commands.map(declareCommand),
  );
}

writeFileSync(join(dist, 'projection.d.ts'), generateProjectionTypes());
copyFileSync(new URL('index.d.ts', import.meta.url), join(library, 'index.d.ts'));
write(
  'web.d.ts',
  '/** Every page and form, and `/docs`. Import it beside `BiolithicModule`. */',
  'export declare class BiolithicWebModule {}',
);
writeApiTypes();
writeEvents();
writeCommands();
