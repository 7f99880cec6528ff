/** A cache that forgets its oldest entry when it is full. */
export class Recent<K, V> {
  private readonly values = new Map<K, V>();

  constructor(private readonly capacity: number) {}

  get(key: K, compute: () => V): V {
    if (this.values.has(key)) return this.values.get(key) as V;
    const value = compute();
    if (this.values.size >= this.capacity) this.values.delete(this.values.keys().next().value as K);
    this.values.set(key, value);
    return value;
  }
}
