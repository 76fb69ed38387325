// Every refusal in German. A new capability adds a file to this folder and lists it here.
import { community } from './community.ts';
import { custody } from './custody.ts';
import { defence } from './defence.ts';
import { governance } from './governance.ts';
import { http } from './http.ts';
import { kernel } from './kernel.ts';
import { myPage } from './my-page.ts';
import { notices } from './notices.ts';
import { runtime } from './runtime.ts';

const texts: Readonly<Record<string, string>> = {
  ...community,
  ...custody,
  ...defence,
  ...governance,
  ...http,
  ...kernel,
  ...myPage,
  ...notices,
  ...runtime,
};

export const refusals = (name: string): string | undefined => texts[name];
