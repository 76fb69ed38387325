// Decrypts reports' statements. Only members may read words that were later corrected or withdrawn.
import { Injectable } from '@nestjs/common';
import { Secrets, Views } from '#http';
import { maySee, type Viewer } from '#kernel';
import { defenceLogView, type StatementReader } from '../defence-log/index.ts';

@Injectable()
export class Statements {
  constructor(
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  async readerFor(viewer: Viewer): Promise<StatementReader> {
    if (maySee(viewer, ['community'])) return this.secrets;
    const { tables: present } = await this.views.read(defenceLogView);
    return { open: (sealed) => this.secrets.open(sealed), present };
  }
}
