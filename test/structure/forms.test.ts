// A command needs no form. One that has a form keeps it.
import { beforeAll, expect, test } from '@jest/globals';
import { ModulesContainer } from '@nestjs/core';
import { listApiRoutes, type ApiRoute } from '#engine/http/openapi/api-routes.ts';
import { startTestService } from '../support/service.ts';
import { hasForm, readPinnedForms, webSource } from './forms.ts';
import { readSources } from './syntax.ts';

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

test('no command has lost its form, unless it was taken out of forms.json', () => {
  expect(readPinnedForms().filter((command) => !hasForm(command))).toEqual([]);
});

test('every command with a form is pinned, by `npm run record`', () => {
  const pinned = readPinnedForms();
  const sent = routes.map(({ command }) => command).filter(hasForm);
  expect(sent.filter((command) => !pinned.includes(command))).toEqual([]);
});

test('every derived form is served', () => {
  const derived = [...webSource.matchAll(/commandForm\((\w+),/g)].map(([, command]) => `${command}Form`);
  expect(derived.length).toBeGreaterThan(50);
  expect(derived.filter((form) => !controllers.includes(form))).toEqual([]);
});

test('a derived form has the same access rule as its route in the API', () => {
  const derived = routes.filter(({ command }) => webSource.includes(`commandForm(${command},`));
  expect(derived.length).toBeGreaterThan(0);
  expect(derived.filter(({ access }) => access?.to !== 'linked')).toEqual([]);
});

test('every command that people send has a named handler', () => {
  const listed = [...readSources('**/*.handlers.ts').values()]
    .flatMap((text) => [...text.matchAll(/\bhandles\(\s*\w+,\s+\[([^\]]*)\]/g)])
    .flatMap(([, commands = '']) => commands.match(/\w+/g) ?? []);
  expect(listed).toContain('CertifyProposal');
  const sent = (command: string) => routes.some((route) => route.command === command) || hasForm(command);
  expect(listed.filter(sent)).toEqual([]);
});
