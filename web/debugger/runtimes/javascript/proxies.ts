/** Any look at a proxy runs its traps, which are the program's code. So we remember each target, and read that instead. */

/** Most programs have no proxy, and their variables are compared after every step. */
let targets: WeakMap<object, unknown> | undefined;

/** The object behind a proxy. Any other value is returned as it is. */
export function withoutProxy<T>(value: T): T {
  return (targets?.get(value as object) as T | undefined) ?? value;
}

function remember(proxy: object, target: object): object {
  targets ??= new WeakMap();
  targets.set(proxy, withoutProxy(target));
  return proxy;
}

function revocable(target: object, handler: ProxyHandler<object>): object {
  const created = Proxy.revocable(target, handler);
  remember(created.proxy, target);
  return created;
}

/** What the name `Proxy` means in a program. */
export const ProgramProxy = new Proxy(Proxy, {
  construct: (_, [target, handler]: [object, ProxyHandler<object>]) =>
    remember(new Proxy(target, handler), target),
  get: (original, key): unknown => (key === 'revocable' ? revocable : Reflect.get(original, key)),
});
