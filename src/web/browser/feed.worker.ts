// Shared worker that holds one feed connection per browser and sends the log's position to every tab.
import { followLogPosition } from './feed.ts';

interface SharedWorkerScope {
  onconnect: ((event: MessageEvent) => void) | null;
}

const ports = new Set<MessagePort>();
let head = 0;

followLogPosition((position) => {
  head = position;
  for (const port of ports) port.postMessage(head);
});

(globalThis as unknown as SharedWorkerScope).onconnect = ({ ports: [port] }) => {
  if (!port) return;
  ports.add(port);
  if (head > 0) port.postMessage(head);
};
