// The format of a definition (internal/procedure/flow/format.go) by the names that it has there.
import type { components } from "../../api/schema";

type S = components["schemas"];

export type Act = S["FlowAct"];
export type Answer = S["FlowAnswer"];
export type Basis = S["ProcedureBasis"];
export type Choice = S["FlowChoice"];
export type Clock = S["FlowClock"];
export type Connection = S["FlowConnection"];
export type Definition = S["FlowDefinition"];
export type Difference = S["FlowDifference"];
export type Field = S["FlowField"];
export type Flaw = S["FlowFlaw"];
export type Line = S["FlowLine"];
export type Meaning = NonNullable<Answer["means"]>;
export type Naming = S["FlowNaming"];
export type Open = S["FlowOpen"];
export type Payment = S["FlowPayment"];
export type Period = S["FlowPeriod"];
export type Post = S["PostLevel"];
export type Proof = S["DefinitionProof"];
export type ProofRequest = S["ProofRequest"];
export type Row = S["DefinitionRow"];
export type Stage = S["FlowStage"];
export type Test = S["FlowTest"];
export type View = S["DefinitionView"];
export type Who = S["FlowWho"];

/** A value as it is stored, and as people read it. */
export interface Option<T extends string = string> {
  value: T;
  label: string;
}

/** What every part of the editor is given. */
export interface Editing<T> {
  value: T;
  onChange: (value: T) => void;
}
