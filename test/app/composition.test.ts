// What the modules bring and what workers load are the same.
import { describe, expect, test } from '@jest/globals';
import { CommandBus } from '@nestjs/cqrs';
import { FEATURE_MODULES } from '#app/app.module.ts';
import { AdmitProposal, DraftProposal, FreezeProposal, SubmitProposal } from '#governance/commands';
import { featuresOf } from '#http';
import { catalogue, processes, views } from '#registry.ts';
import { Commons } from '../journeys/people.ts';

const modules = featuresOf(FEATURE_MODULES);
const names = (things: readonly { readonly name: string }[]): string[] => things.map(({ name }) => name).toSorted();

describe('the registry', () => {
  test("has the modules' views and processes", () => {
    expect(names(views)).toEqual(names(modules.flatMap((feature) => feature.views)));
    expect(names(processes)).toEqual(names(modules.flatMap((feature) => feature.processes)));
  });

  test('describes every event that a process follows', () => {
    const followed = processes.flatMap((process) => [
      ...Object.keys(process.opens),
      ...Object.keys(process.discharges),
    ]);
    expect(followed.filter((type) => !catalogue.types().includes(type))).toEqual([]);
    const projected = views.flatMap((view) => Object.keys(view.project)).filter((type) => type !== '*');
    expect(projected.filter((type) => !catalogue.types().includes(type))).toEqual([]);
  });

  test('has every command once', () => {
    const commands = modules.flatMap((feature) =>
      feature.bindings.flatMap((binding) => binding.commands.map(({ name }) => name)),
    );
    expect(new Set(commands).size).toBe(commands.length);
  });
});

test('a command is sent on the bus as an instance of its own class', async () => {
  const commons = await Commons.found();
  try {
    const seen: unknown[] = [];
    commons.place.service.service.edge.app.get(CommandBus).subscribe((command) => seen.push(command.constructor));
    await commons.town.proposal('lamps-out', []);
    expect(seen).toEqual([DraftProposal, SubmitProposal, AdmitProposal, FreezeProposal]);
  } finally {
    await commons.close();
  }
});
