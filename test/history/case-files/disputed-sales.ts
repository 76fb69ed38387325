// A town whose sales to Meridian end in disputes, and the files that its people take away.
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../support/case-file.ts';
import type { Somebody } from '../../support/person.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard } from '../../support/town-builders.ts';

export type DisputingTown = Awaited<ReturnType<typeof openDisputingTown>>;

export async function openDisputingTown(rules: object = {}, argv: string[] = []) {
  const town = await openTownWithYard({ rules, argv });
  const { does, makes, kim, rana } = town;
  const glass = await town.material();
  return Object.assign(town, {
    glass,

    /** Kim sells a lot of 12 tonnes, and Rana accepts it with what she says about its arrival. */
    async sale(arrival: object = {}) {
      const lot = await town.lot(glass, 12_000);
      const offer = { to: town.meridian, passes: 'ownership-and-custody' };
      const transfer = await makes(kim, `POST /lots/${lot}/offers`, offer);
      await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(11_620), ...arrival });
      return { lot, transfer };
    },

    disputes: (who: Somebody, about: object) => makes(who, 'POST /cases', { statement: 'It was short.', ...about }),

    /** Kim answers, and two of the three founders agree. */
    async rules(id: string, finding: 'upheld' | 'rejected') {
      await does(kim, `POST /cases/${id}/statements`, { statement: 'Our scale is right.' });
      for (const judge of [town.zara, town.oren])
        await does(judge, `POST /cases/${id}/opinions`, { finding, reasons: 'The ticket is clear.' });
    },

    /** Downloads and verifies a file. `told` is what a verifier says of it. */
    async file(who: Somebody, path: string, language: 'en' | 'de' = 'en') {
      const browser = new Browser(town.url, { 'accept-language': language });
      browser.cookie = (await browserOf(town.service, who.id)).cookie;
      const { html, text } = await browser.open(`/case-files/${path}`);
      const { summary } = verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue);
      const report = buildCaseFileReport(summary, 'en');
      return { html, text, summary, report, told: report.outcome.join(' ').replaceAll(/\p{Cf}/gu, '') };
    },
  });
}
