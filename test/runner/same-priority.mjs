// Stops a process from lowering its own priority. It is JavaScript, because loading TypeScript would slow the start.
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

os.setPriority = () => {};
syncBuiltinESMExports();
