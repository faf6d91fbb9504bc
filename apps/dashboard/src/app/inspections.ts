import type { Component } from 'svelte';

/** Shows one thing; `subject` is the value of its parameter in the address. */
export type Inspection = Component<{ subject: string }>;

/**
 * What the inspector can show, by the parameter of the address that opens it, for example
 * `#/cluster?entry=n1:7`. It works on every page, and is loaded when first opened.
 * If the address has several of these parameters, the first in this list wins.
 */
const loaders = {
  entry: () => import('../features/cluster/logs/EntryInspection.svelte'),
} as const satisfies Readonly<Record<string, () => Promise<{ readonly default: Inspection }>>>;

export type InspectionKind = keyof typeof loaders;

export const inspectionKinds = Object.keys(loaders) as readonly InspectionKind[];

/** Loads what shows one kind of thing. */
export async function loadInspection(kind: InspectionKind): Promise<Inspection> {
  return (await loaders[kind]()).default;
}
