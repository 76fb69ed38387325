// The yard in German. Each language has its own script, so that a phone loads only one.
import { intake } from '../words/de/custody/intake.ts';
import { start } from './yard/start.tsx';

void start(intake);
