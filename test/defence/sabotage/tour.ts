// A tour of reporting sabotage and corroborating it.
import { expect } from '@jest/globals';
import { AUDITORS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const sabotage: CastTour = {
  sight: {
    SabotageReported: { ...MEMBERS, parties: ['facility'] },
    SabotageEvidenceAdded: { ...MEMBERS, parties: ['facility'] },
    SabotageCorroborated: { ...MEMBERS, parties: ['facility'] },
    SabotageConfirmed: { ...MEMBERS, parties: ['facility'] },
    SabotageReportCorrected: { ...MEMBERS, parties: ['facility'] },
    SabotageStatementWithdrawn: { ...MEMBERS, parties: ['facility'] },
    WitnessStatementWithdrawn: { ...MEMBERS, parties: ['facility'] },
    CorroborationDeclined: { ...AUDITORS, persons: ['by'] },
  },

  async walk(town) {
    const {
      zara,
      oren,
      goro,
      mira,
      wilma,
      works: facility,
      does,
      makes,
      refuses,
      refusesEach,
      readsAll,
      personal,
    } = town;
    const file = async (text: string) => [(await town.uploads(mira, '/evidence', 'text/plain', text)).body['hash']];
    const statement = personal('At dusk the valve was sawn clean through.');
    const evidence = await file('the valve');
    const report = { facility, statement, evidence, occurredAt: town.in({}) };
    const path = `/sabotage/${await makes(mira, 'POST /sabotage', report)}`;
    await refusesEach(mira, 'POST /sabotage', {
      EvidenceNotFiled: { ...report, evidence: ['0'.repeat(64)] },
      NotAFacility: { ...report, facility: zara.id },
      NotYetHappened: { ...report, occurredAt: town.in({ minutes: 1 }) },
    });
    await does(mira, `POST ${path}/evidence`, { evidence: await file('the saw') });
    await refuses('NotAWitness', oren, `POST ${path}/evidence`, { evidence });

    await refuses('OwnReport', mira, `POST ${path}/corroborations`, {});
    await readsAll(oren, '/my-page');
    await does(oren, `POST ${path}/corroborations`, { statement: personal('I heard the saw from the weir.') });
    await refuses('CorroboratedAlready', oren, `POST ${path}/corroborations`, {});
    await does(zara, `POST ${path}/saw-nothing`);
    await refuses('NotTheReporter', zara, `DELETE ${path}/statement`);
    await does(oren, `DELETE ${path}/statement`);
    await does(mira, `DELETE ${path}/statement`);
    await does(mira, `PUT ${path}/statement`, { statement, occurredAt: town.in({ days: -2 }) });
    await does(goro, `POST ${path}/corroborations`, {});
    await refuses('SabotageConfirmedAlready', zara, `POST ${path}/corroborations`, {});
    await readsAll(zara, '/sabotage', `/sabotage?facility=${facility}&state=confirmed`, `${path}?limit=1`);
    // The statement is stored, although no file holds it unencrypted.
    expect(await town.reads(wilma, '/sabotage')).toMatchObject({ rows: [{ statement }] });
  },
};
