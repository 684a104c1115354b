import type { ComponentType, LazyExoticComponent } from "react";
import type { RouteObject } from "react-router";
import type { CaseDetail, Duty, Finding, FormData, Me, Message, Notice } from "../api/types";
import type { FieldSchema } from "../lib/form";

/**
 * What a feature adds to the console; its index.ts exports one. The login page loads every index, so an index imports its pages and
 * components lazily.
 */
export interface Feature {
  /** Pages inside the frame with the menu. */
  routes: RouteObject[];
  /** Pages for printing, without the frame. */
  printRoutes?: RouteObject[];
  /** Its lists of cases, which are views of the menu's entry 办件. */
  menu: MenuView[];
  /** Buttons in the header of a case's page. */
  caseLinks?: (detail: CaseDetail) => FeatureLink[];
  /** Whether the feature previews the notices of this case in `answerBrief`, so that the general preview is left out. */
  previewsNotices?: (detail: CaseDetail) => boolean;
  /** The page that the subject of an inbox message opens, in place of its case. */
  messageTarget?: (message: Message) => string | undefined;
  /** Buttons below an inbox message. */
  messageLinks?: (message: Message) => FeatureLink[];
  /** Form widgets by the names that a procedure's ui.json gives them. */
  formWidgets?: Record<string, LazyExoticComponent<ComponentType<FormWidgetProps>>>;
  slots?: { [Name in keyof SlotProps]?: SlotContent<SlotProps[Name]> };
}

/** A page of an entry of the main menu. It is offered when the server lists its key for the user, and `when` holds. */
export interface MenuView {
  key: Me["menu"][number];
  when?: (me: Me) => boolean;
  to: string;
  /** A second address that belongs to the view. */
  also?: string;
  label: string;
  group?: string;
}

/** A link that is drawn as a button. */
export interface FeatureLink {
  to: string;
  label: string;
  primary?: boolean;
}

/** The props of a component that is shown for one case. */
export interface CaseProps {
  detail: CaseDetail;
}

/** What a feature's form widget gets for its field. */
export interface FormWidgetProps {
  id: string;
  name: string;
  schema: FieldSchema;
  value: unknown;
  onChange: (value: unknown) => void;
  /** What follows the colon in the widget's name. */
  option?: string;
  /** The widgets of all fields, by dotted path. */
  widgets: Record<string, string>;
  form: FormData;
  /** The schemas of all fields. */
  fields: Record<string, FieldSchema>;
  /** Sets other fields: those that the widget draws in place of theirs. */
  onFields: (values: FormData) => void;
  /** What the running check says of the whole form. */
  findings: Finding[];
  /** The errors that are due: those of fields that the user has touched, and all once the form has been sent. */
  errors?: { field?: string; message: string }[];
  /** The case that the form belongs to; none while it is filed. */
  number?: string;
  /** What stands against single rows of a list, by their index. */
  rowErrors: Map<number, string[]>;
}

/** The places in core pages that a feature can fill, each with the props that it passes. */
export interface SlotProps {
  /** On the administrator's pages of accounts and of the first day, at the top. */
  accountPanels: { me: Me };
  /** Below the rows of the desk: a form that does some of the listed duties at once. */
  dutyForms: { duties: Duty[] };
  /** In the header of a case's page: buttons that need more than the case to decide whether they are shown. */
  caseButtons: CaseProps;
  /** In a case's tab 详情: lines that open (Fold). */
  casePanels: CaseProps;
  /** In a case's list 待您办理: work that is no task (Todo). */
  caseTodos: CaseProps;
  /** In a case's tab 文件, below its notices: lines that open (Fold). */
  caseNotices: CaseProps;
  /** In the drawer where a task is answered: the stage of the task, and what has been chosen and entered so far. */
  answerBrief: CaseProps & { stage?: string; answer?: string; opinion?: string; form?: FormData };
  /** On the page of a notice, above its text. */
  noticeFigures: { notice: Notice };
}

/** A component for a slot. It is fetched and shown only when `when` holds. */
export interface SlotContent<Props> {
  when: (props: Props) => boolean;
  Component: LazyExoticComponent<ComponentType<Props>>;
}
