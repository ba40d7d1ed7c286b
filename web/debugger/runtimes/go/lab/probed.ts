/**
 * Makes the harness tell `../sim/probe` about messages, services and clerks. These are patches, because any added call
 * would change the search's runs. This does no I/O.
 */
import { addImports, begin, replace, type Patch } from '../sim/patch';

const IMPORT = addImports('probe "testing/iotest"');

const aroundHandler = (statement: string, sender: string): Patch =>
  replace(
    statement,
    `endHandling := probe.Handling(handler.name, ${sender}, args, reply); $&; endHandling()`,
  );

/** By the names of the files in `playground`. */
export const PROBED_HARNESS: Record<string, Patch[]> = {
  // The collector's goroutines get no turns in a process that follows another.
  'host.go': [replace('SetGCPercent(100)', 'SetGCPercent(-1)'), replace('runtime.GC()', '_ = runtime.GC')],
  'rpc.go': [
    IMPORT,
    replace(
      'args any, reply any) bool {',
      'args any, reply any) (ok bool) { if peer != nil { defer probe.CallingPeer(peer.id, called, args, reply)(&ok) };',
    ),
    aroundHandler('returnedAt := handler.run(args.Elem(), reply)', 'from'),
  ],
  'kv_server.go': [
    IMPORT,
    replace('close(above.isStarted)', 'probe.Made(above.services[0]); $&'),
    aroundHandler('handler.call.Call([]reflect.Value{args.Elem(), reply})', '-1'),
  ],
  'kv_clerks.go': [
    IMPORT,
    begin('operate', 'probe.Operating(id)'),
    replace('method := own.value', 'probe.Made(own.value.Interface()); $&'),
  ],
};
