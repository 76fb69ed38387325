// What did not happen is told only in histories: on no page, route, download, printout or email, to any reader.
import { expect, test } from '@jest/globals';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import type { TestTown } from '../../support/town.ts';
import { accident } from './accident.ts';
import { admission } from './admission.ts';
import { chain } from './chain.ts';
import { decision } from './decision.ts';
import { protocol } from './protocol.ts';
import { readEverything, type Reading } from './reading.ts';
import { sale } from './sale.ts';
import type { Readers, Stage, Truth } from './scene.ts';

const addressOf = (name: string) => `${name.toLowerCase()}@quay.example`;

/** The text of an email that is sent as quoted-printable. */
function decodeEmail(message: string): string {
  const bytes = message
    .replaceAll('=\n', '')
    .replaceAll(/=([\dA-F]{2})/g, (_, hex) => String.fromCodePoint(Number.parseInt(hex, 16)));
  return Buffer.from(bytes, 'latin1').toString().replaceAll(/\s+/g, ' ');
}

function findUndone({ undone }: Truth, reader: string, { where, text }: Reading): string[] {
  return undone.flatMap(({ told, histories, readBy }) => {
    const found = told.exec(text);
    if (!found || histories?.test(where) || readBy?.includes(reader)) return [];
    return `${reader} at ${where}: …${text.slice(Math.max(0, found.index - 50), found.index + found[0].length + 50)}…`;
  });
}

function createStage(mail: SmtpServer, towns: TestTown[]): Stage {
  let readers: Readers = {};
  let forgotten = 0;
  const sentTo = (name: string) => mail.taken.slice(forgotten).filter(({ to }) => to === addressOf(name));
  const town = () => towns.at(-1)!;

  return {
    async open(build) {
      const opened = await build(['--mail', `smtp://127.0.0.1:${mail.port}?from=town@quay.example`]);
      towns.push(opened);
      return opened;
    },

    async admit(admitted) {
      readers = admitted;
      for (const [name, { id, token }] of Object.entries(readers)) {
        if (id === undefined) continue;
        const reader = { id, token };
        await town().does(reader, 'PUT /my-page/contact', { address: addressOf(name) });
        await town().passes({ seconds: 1 });
        const [, code] = /: ([\da-f]{12})$/m.exec(sentTo(name).at(-1)?.message ?? '') ?? [];
        await town().does(reader, 'POST /my-page/contact/confirmation', { code });
      }
    },

    async forgetEmails() {
      await town().passes({});
      forgotten = mail.taken.length;
    },

    async expectTruth(truth) {
      await town().passes({});
      const faults: string[] = [];
      const missing = new Set(truth.standing);
      const searches = (truth.searches ?? []).map((words) => `/search?q=${encodeURIComponent(words)}`);
      for (const [name, reader] of [...Object.entries(readers), ['visitor', undefined] as const]) {
        const emails = sentTo(name).map(({ message }) => ({ where: 'email', text: decodeEmail(message) }));
        for (const { where, text } of [
          ...emails,
          ...(await Array.fromAsync(readEverything(town(), reader, searches))),
        ]) {
          const reading = { where, text: text.replaceAll(/[\u00a0\u202f]/g, ' ') };
          faults.push(...findUndone(truth, name, reading));
          for (const one of missing) if (one[0].test(where) && one[1].test(reading.text)) missing.delete(one);
        }
      }
      expect({ faults, missing: [...missing] }).toEqual({ faults: [], missing: [] });
    },
  };
}

test.each(Object.entries({ decision, accident, sale, protocol, chain, admission }))(
  '%s: what was undone is told only in histories',
  async (_, play) => {
    const mail = await smtpServer();
    const towns: TestTown[] = [];
    try {
      await play(createStage(mail, towns));
    } finally {
      for (const town of towns) await town.close();
      await mail.close();
    }
  },
  900_000,
);
