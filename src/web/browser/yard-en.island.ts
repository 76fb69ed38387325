// The yard in English. Each language has its own script, so that a phone loads only one.
import { intake } from '#custody/intake/texts.ts';
import { startYardApp } from './yard/start.tsx';

void startYardApp(intake);
