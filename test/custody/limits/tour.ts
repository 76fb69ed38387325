// A tour of quotas, rations, shares, reports, and lots that stay too long.
import { expect } from '@jest/globals';
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const limits: CastTour = {
  sight: {
    StayJudged: { ...MEMBERS, parties: ['owner', 'custodian'] },
    TakingReserved: { ...MEMBERS, parties: ['party'] },
    RationReserved: { kinds: ['keeper', 'auditor'], persons: ['party'] },
    TakingSettled: { ...MEMBERS, parties: ['party'] },
    TakingCorrected: { ...MEMBERS, parties: ['party'] },
    OverdueNoted: { ...MEMBERS, parties: ['party'] },
    ReportOwed: { ...MEMBERS, parties: ['party'] },
    ReportFiled: { ...MEMBERS, parties: ['party'] },
    ReportFellDue: { ...MEMBERS, parties: ['party'] },
    ReportMissed: { ...MEMBERS, parties: ['party'] },
    YieldEntered: MEMBERS,
    AttemptNoted: { ...MEMBERS, parties: ['party'] },
  },
  // A taking is only corrected together with its lot.
  notCaused: ['TakingCorrected'],

  async walk(town) {
    const { zara, kaito, carla, merle, community, works, carts, meridian, lot, does, refuses, refusesEach, readsAll } =
      town;
    for (const material of ['thread', 'yarn', 'twine']) await town.addsMaterial(material);
    const quotas = [{ party: meridian, quantity: kg(100), window: { days: 9 } }];
    const closes = { attempts: 3, within: { hours: 1 }, lasting: { days: 1 } };
    const shares = [{ to: 'repairs', share: { n: 1, d: 2 } }];
    const clauses = [
      { kind: 'untouchable', id: 'quota', materials: ['thread'], parties: 'all-external', quotas },
      { kind: 'barrier-response', id: 'enough', materials: ['thread'], closes },
      { kind: 'allocation', id: 'harvest', materials: ['thread'], days: 9, shares },
      { kind: 'ration', id: 'each', materials: ['twine'], quantity: kg(500), window: { days: 9 } },
      { kind: 'dwell', id: 'moves-on', materials: ['yarn'], longest: { days: 3 } },
      { kind: 'reporting', id: 'daily', materials: ['yarn'], report: 'How much is left.', every: { days: 1 } },
    ];
    await town.approves({ kind: 'adopt-protocol', protocol: 'threads', clauses });

    await lot('yarn', works, carts);
    const report = { party: carts, protocol: 'threads', clause: 'daily', statement: 'All of it.' };
    const { rows } = await town.reads<{ rows: { party: string }[] }>(carla, '/reports/due');
    expect(rows.map(({ party }) => party)).toContain(carts);
    await refusesEach(carla, 'POST /reports', {
      NotTheParty: { ...report, party: meridian },
      NothingToReport: { ...report, clause: 'weekly' },
    });
    await does(carla, 'POST /reports', report);
    await readsAll(
      zara,
      '/reports',
      `/reports?party=${carts}&protocol=threads&clause=daily`,
      '/reports/due',
      '/my-page',
    );

    const taken = await lot('thread', community);
    await does(merle, `POST /lots/${taken}/offers/${await town.offer(kaito, taken, meridian)}/acceptance`, {});
    const more = { party: meridian, lot: await lot('thread', community), purpose: 'More' };
    await refuses('DeniedByProtocol', merle, 'POST /requests', more);
    const twine = await lot('twine', community);
    const gift = await town.makes(kaito, `POST /lots/${twine}/offers`, {
      to: town.mira.id,
      passes: 'ownership-and-custody',
    });
    await does(town.mira, `POST /lots/${twine}/offers/${gift}/acceptance`, {});
    await town.passes({ days: 3 });
    for (const reader of [merle, zara]) await readsAll(reader, '/quotas', '/shares', '/lots/overdue');
  },
};
