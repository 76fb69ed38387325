// Turns a run's form into its command, and adds the materials that the form names for the first time.
import { Injectable } from '@nestjs/common';
import { InlineRegistration, loadCatalogueWith } from '#web/pages/custody/lots/inline-registration.ts';
import type { Acting } from '#http';
import type { Visit } from '#web/visit.ts';
import type { RecordRun } from '#custody/runs/recording/run.commands.ts';
import { findRejectsMaterial } from './rejects.tsx';
import { newProductNames, toRecordRunCommand, type FilledRun } from './run.form.ts';

@Injectable()
export class RunRecording {
  constructor(private readonly adding: InlineRegistration) {}

  /** @throws Rejection MalformedRequest, NameInDoubt */
  async prepareCommand(visit: Visit, filled: FilledRun, acting: Acting): Promise<RecordRun> {
    const catalogue = await loadCatalogueWith(visit, newProductNames(filled));
    const command = toRecordRunCommand(visit, filled, catalogue);
    const rejects = findRejectsMaterial(visit, catalogue);
    if (rejects.isNew && command.outputs.some(({ operation }) => operation))
      await this.adding.addMaterial(acting, rejects.id, rejects);
    for (const name of newProductNames(filled)) await this.adding.findOrAddMaterial(visit, acting, { name });
    return command;
  }
}
