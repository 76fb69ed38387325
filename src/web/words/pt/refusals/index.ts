// Every refusal in European Portuguese. A new capability adds a file to this folder and lists it here.
import { community } from './community.ts';
import { custody } from './custody.ts';
import { intake } from './intake.ts';
import { corrections } from './corrections.ts';
import { handovers } from './handovers.ts';
import { tickets } from './tickets.ts';
import { heaps } from './heaps.ts';
import { counts } from './counts.ts';
import { containers } from './containers.ts';
import { runs } from './runs.ts';
import { ledger } from './ledger.ts';
import { defence } from './defence.ts';
import { governance } from './governance.ts';
import { http } from './http.ts';
import { kernel } from './kernel.ts';
import { myPage } from './my-page.ts';
import { notices } from './notices.ts';
import { cases } from './cases.ts';
import { caseFiles } from './case-files.ts';
import { incidents } from './incidents.ts';
import { callsForHelp } from './calls-for-help.ts';
import { gatherings } from './gatherings.ts';
import { siphoning } from './siphoning.ts';
import { network } from './network.ts';
import { alerts } from './alerts.ts';
import { response } from './response.ts';
import { holds } from './holds.ts';
import { media } from './media.ts';
import { stories } from './stories.ts';
import { live } from './live.ts';
import { documentaries } from './documentaries.ts';
import { adoption } from './adoption.ts';
import { neighbours } from './neighbours.ts';
import { erasure } from './erasure.ts';
import { runtime } from './runtime.ts';

const texts: Readonly<Record<string, string>> = {
  ...community,
  ...custody,
  ...intake,
  ...corrections,
  ...handovers,
  ...tickets,
  ...heaps,
  ...counts,
  ...containers,
  ...runs,
  ...ledger,
  ...defence,
  ...governance,
  ...http,
  ...kernel,
  ...myPage,
  ...notices,
  ...cases,
  ...caseFiles,
  ...incidents,
  ...callsForHelp,
  ...gatherings,
  ...siphoning,
  ...network,
  ...alerts,
  ...response,
  ...holds,
  ...media,
  ...stories,
  ...live,
  ...documentaries,
  ...adoption,
  ...neighbours,
  ...erasure,
  ...runtime,
};

export const refusals = (name: string): string | undefined => texts[name];
