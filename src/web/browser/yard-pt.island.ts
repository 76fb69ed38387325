// The yard in Portuguese. Each language has its own script, so that a phone loads only one.
import { intake } from '../words/pt/custody/intake.ts';
import { startYardApp } from './yard/start.tsx';

void startYardApp(intake);
