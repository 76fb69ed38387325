// What the modules bring and what workers load are the same.
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import type { Type } from '@nestjs/common';
import { CommandBus } from '@nestjs/cqrs';
import { HttpModule } from '#engine/http/http.module.ts';
import {
  AdmitProposal,
  DraftProposal,
  FreezeProposal,
  SubmitProposal,
} from '#governance/proposals/proposal.commands.ts';
import { bindingsOf, Feature, valuesProvidedBy } from '#http';
import { catalogue, features, processes, views } from '#registry.ts';
import { FORMAT_NOTICED } from '#runtime';
import { ServiceModule } from '#service.module.ts';
import { openTown } from '../support/town-builders.ts';

const src = new URL('../../src/', import.meta.url);

describe('the registry', () => {
  test('lists the same features as the modules', () => {
    const inModules = valuesProvidedBy(ServiceModule, Feature).flatMap(({ registry }) => registry ?? []);
    expect(features.filter((feature) => !inModules.includes(feature))).toEqual([]);
    expect(inModules.filter((feature) => !features.includes(feature))).toEqual([]);
    expect(features).toHaveLength(inModules.length);
  });

  test('describes every event that a process follows', () => {
    const followed = processes.flatMap((process) => [
      ...Object.keys(process.opens),
      ...Object.keys(process.discharges),
    ]);
    expect(followed.filter((type) => !catalogue.types().includes(type))).toEqual([]);
    const projected = views
      .flatMap((view) => Object.keys(view.project))
      .filter((type) => type !== '*' && type !== FORMAT_NOTICED);
    expect(projected.filter((type) => !catalogue.types().includes(type))).toEqual([]);
  });

  test('has every command once', () => {
    const commands = bindingsOf(ServiceModule).flatMap((binding) => binding.commands.map(({ name }) => name));
    expect(new Set(commands).size).toBe(commands.length);
  });
});

test('every feature’s module is part of its area’s', () => {
  const files = globSync('*/*/*.module.ts', { cwd: src }).filter((file) => !file.startsWith('engine/'));
  const importsOf = (module: Type): Type[] => Reflect.getMetadata('imports', module);
  const areas = importsOf(ServiceModule).filter((module) => module !== HttpModule);
  const listed = areas.flatMap((area) => importsOf(area).map(({ name }) => `${area.name} ${name}`));
  const declared = files.map((file) => {
    const name = /^export class (\w+)/m.exec(readFileSync(new URL(file, src), 'utf8'))?.[1];
    return `${file.charAt(0).toUpperCase()}${file.slice(1, file.indexOf('/'))}Module ${name}`;
  });
  expect(listed.toSorted()).toEqual(declared.toSorted());
});

test('a command is sent on the bus as an instance of its own class', async () => {
  const town = await openTown();
  try {
    const seen: unknown[] = [];
    town.service.service.edge.app.get(CommandBus).subscribe((command) => seen.push(command.constructor));
    await town.proposal('lamps-out', []);
    expect(seen).toEqual([DraftProposal, SubmitProposal, AdmitProposal, FreezeProposal]);
  } finally {
    await town.close();
  }
});

test('without the web app, My page has no tasks, and a meeting still has its minutes', async () => {
  const town = await openTown({ root: ServiceModule });
  try {
    const { zara } = town;
    await town.applicant('Nia');
    expect(await town.reads(zara, '/my-page')).toMatchObject({
      tasks: [],
      waiting: { applications: [expect.anything()] },
    });

    const meeting = { title: 'Spring', place: 'Main hall', items: [{ words: 'Who brings soup?' }] };
    const session = await town.makes(zara, 'POST /sessions', meeting);
    const { position } = (await town.does(zara, `POST /sessions/${session}/opening`)).body;
    expect((await zara.reads(`/sessions/${session}/minutes`, position as number)).text).toContain('Who brings soup?');
  } finally {
    await town.close();
  }
});
