// A tour of the routes for cases. A lapse needs the clock, so test/web/pages/history/cases/cases.test.ts checks who sees that.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const cases: YardTour = {
  sight: {
    CaseOpened: { ...MEMBERS, parties: ['parties'] },
    CaseStatementAdded: { ...MEMBERS, parties: ['parties'] },
    CaseStatementCorrected: { ...MEMBERS, parties: ['parties'] },
    CaseJudgesDrawn: { ...MEMBERS, parties: ['parties'] },
    CaseJudgeReplaced: { ...MEMBERS, parties: ['parties'] },
    CaseOpinionGiven: { ...MEMBERS, parties: ['parties'] },
    CaseRuled: { ...MEMBERS, parties: ['parties'] },
    RemedyOpened: MEMBERS,
    RemedyClosed: { ...MEMBERS, parties: ['parties'] },
    CaseWithdrawn: { ...MEMBERS, parties: ['parties'] },
  },
  checkedElsewhere: ['CaseLapsed'],
  async walk(town) {
    const { kim, zara, rana, meridian, does, makes, reads } = town;
    const lot = await town.lot(await town.material(), 100);
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'ownership-and-custody' });
    await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    const { body: ticket } = await does(rana, 'POST /cases/evidence', `net 90 kg of ${lot}`, {
      headers: { 'content-type': 'text/plain' },
    });
    const complaint = { lot, transfer, statement: 'It was 90 kg.', evidence: [ticket['hash']] };
    await does(rana, `POST /cases/${await makes(rana, 'POST /cases', complaint)}/withdrawal`);

    const id = await makes(rana, 'POST /cases', complaint);
    await does(kim, `POST /cases/${id}/statements`, { statement: 'It was 100 kg.' });
    const { statements } = await reads<{ statements: [{ key: string }] }>(rana, `/cases/${id}`);
    await does(rana, `PUT /cases/${id}/statements/${statements[0].key}`, { statement: 'It was 89 kg.' });
    await reads(rana, `/cases/${id}/evidence/${ticket['hash'] as string}`);
    await does(town.iva, `POST /cases/${id}/recusal`);
    for (const judge of [zara, town.oren])
      await does(judge, `POST /cases/${id}/opinions`, { finding: 'upheld', reasons: 'The ticket is clear.' });
    await does(zara, `POST /cases/${id}/remedy/closure`, { note: 'We have paid back the difference.' });
    await reads(rana, `/cases/${id}`);
    await reads(rana, `/cases?subject=${transfer}`);
  },
};
