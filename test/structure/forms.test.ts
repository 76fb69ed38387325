// Every command that the API takes can be sent from a page, unless it is listed here with the reason.
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from '@jest/globals';
import { ModulesContainer } from '@nestjs/core';
import { listApiRoutes, type ApiRoute } from '#engine/http/openapi/api-routes.ts';
import { startTestService } from '../support/service.ts';

const WITHOUT_A_FORM: Record<string, string[]> = {
  'for operators and machines': ['OrderErasure', 'RebuildViews', 'RenewPush', 'ReturnLetter'],
  'a page sends it under another name': [
    'AcceptInvitation',
    'AddByName',
    'CasesController.file',
    'EvidenceController.file',
    'MediaController.add',
    'ReadInvitation',
    'RegisterController.bring',
    'TicketFileController.takeIn',
    'UnsubscriptionController.leave',
  ],
  'pages register lots by taking in a load': ['RegisterLot'],
};

const src = fileURLToPath(new URL('../../src/', import.meta.url));
const source = globSync('web/**/*.{ts,tsx}', { cwd: src })
  .map((file) => readFileSync(src + file, 'utf8'))
  .join('\n');

/** A page makes a command with `new`, or passes its class to something that does, such as `@Command`. */
const hasForm = (command: string) =>
  new RegExp(`new ${command}\\(|\\w\\(\\s*([\\w.]+,\\s+)*${command}[,)]`).test(source);

let routes: (ApiRoute & { command: string })[];
let controllers: unknown[];

beforeAll(async () => {
  const here = await startTestService();
  routes = listApiRoutes(here.service.edge.app)
    .filter(({ method }) => method !== 'get')
    .map((route) => ({ ...route, command: route.metadata.command?.name ?? route.id }));
  const modules = [...here.service.edge.app.get(ModulesContainer).values()];
  controllers = modules.flatMap((module) => [...module.controllers.values()].map(({ name }) => name));
  await here.close();
});

test('every command has a form, or a reason for having none', () => {
  const formless = new Set(routes.map(({ command }) => command).filter((command) => !hasForm(command)));
  expect([...formless].toSorted()).toEqual(Object.values(WITHOUT_A_FORM).flat().toSorted());
});

test('every derived form is served', () => {
  const derived = [...source.matchAll(/commandForm\((\w+),/g)].map(([, command]) => `${command}Form`);
  expect(derived.length).toBeGreaterThan(50);
  expect(derived.filter((form) => !controllers.includes(form))).toEqual([]);
});

test('a derived form has the same access rule as its route in the API', () => {
  const derived = routes.filter(({ command }) => source.includes(`commandForm(${command},`));
  expect(derived.length).toBeGreaterThan(0);
  expect(derived.filter(({ access }) => access?.to !== 'linked')).toEqual([]);
});

test('every command that people send has a named handler', () => {
  const read = (pattern: string) => globSync(pattern, { cwd: src }).map((file) => readFileSync(src + file, 'utf8'));
  const listed = read('**/*.handlers.ts')
    .flatMap((text) => [...text.matchAll(/\bhandles\(\s*\w+,\s+\[([^\]]*)\]/g)])
    .flatMap(([, commands = '']) => commands.match(/\w+/g) ?? []);
  expect(listed).toContain('CertifyProposal');
  const sent = (command: string) => routes.some((route) => route.command === command) || hasForm(command);
  expect(listed.filter(sent)).toEqual([]);
});
