// Short names for the API's types, which are generated from the OpenAPI document. Forms and their schemas are free JSON
// in that document, so they get more precise types here.
import type { FieldSchema, FormHints } from "../lib/form";
import type { components, operations } from "./schema";

type S = components["schemas"];
export type Schemas = S;

/** The query parameters of an operation, without those for paging. */
export type Filter<Operation extends keyof operations> = Omit<
  NonNullable<operations[Operation]["parameters"]["query"]>,
  "after" | "limit"
>;

/** A label for each value of one of the API's enumerations: a missing value fails the type check. Any string may be looked up. */
export type Labels<Value extends string | undefined, Label = string> = Record<NonNullable<Value>, Label> &
  Record<string, Label>;

export type ActionOffer = S["ActionOffer"];
export type Attachment = S["Attachment"];
export type Awaited = S["Awaited"];
export type CalendarDeadline = S["CalendarDeadline"];
export type CaseDocument = S["DocumentView"];
export type DocumentKind = S["DocumentKind"];
export type CalendarYear = S["CalendarYear"];
export type CalendarChanges = S["CalendarChanges"];
export type DeadlineChange = S["DeadlineChange"];
export type YearTable = S["CalendarYearTable"];
export type Case = S["CaseRow"];
export type CaseTotal = S["CaseTotal"];
export type Check = S["Check"];
export type FieldMarks = S["FieldMarks"];
export type Copy = S["Copy"];
export type Counts = S["Counts"];
export type Deadline = S["DeadlineView"];
export type AuditEntry = S["Deed"];
export type Delegation = S["Delegation"];
export type DemoAccount = S["DemoAccount"];
export type RemindedCase = S["RemindedCase"];
export type EventView = S["EventView"];
export type Family = S["Family"];
export type KnownSupplier = S["KnownSupplier"];
export type PlacedNotice = S["PlacedNotice"];
export type PlacementEntry = S["PlacementEntry"];
export type FinalPriceEntry = S["FinalPriceEntry"];
export type SupplierLetter = S["SupplierLetter"];
export type SupplierReset = S["SupplierReset"];
export type Finding = S["Finding"];
export type ItemChange = S["ItemChange"];
export type ListAnswer = S["ListAnswer"];
export type TimeLeft = S["ProcedureTimeLeft"];
export type ListEntry = S["ListEntry"];
export type ListItem = S["ProcedureListItem"];
export type ListReport = S["ListReport"];
export type ListVersion = S["ListVersion"];
export type Me = S["Me"];
export type Notice = S["NoticeView"];
export type AccountCheck = S["AccountCheck"];
export type Person = S["Person"];
export type Post = S["Post"];
export type SignInRules = S["SignInRules"];
export type SiteInfo = S["SiteInfo"];
export type OwnSession = S["OwnSession"];
export type Factor = S["FactorView"];
export type ProcedureCard = S["ProcedureCard"];
export type SeriesNotice = S["SeriesNotice"];
export type Sentence = S["Sentence"];
export type Task = S["TaskView"];
export type Duty = S["DutyView"];
export type TaskRow = S["TaskRow"];
export type Term = S["TermView"];
export type TermList = S["TermList"];
export type Unit = S["UnitView"] & { own_name?: string };

// Votes.
export type Board = S["Board"];
export type Cell = S["Cell"];
export type Choice = S["VoteInput"]["choice"];
export type Measure = S["MeasureView"];
export type OpenedVote = S["OpenedVote"];
export type Poll = S["Poll"];
export type PollRow = S["PollRow"];
export type LetterRun = S["LetterRun"];
export type Reading = S["Reading"];
export type ResultBar = S["ResultBar"];
export type RollReport = S["RollReport"];
export type Question = S["Question"];
export type RollVersion = S["RollVersion"];
export type SheetResult = S["SheetResult"];
export type DoorResult = S["DoorResult"];
export type VoteProof = S["Proof"];
export type VoteReceipt = S["ReceiptView"];
export type Voter = S["VoterView"];
export type DoorView = S["DoorView"];
export type VoteSheet = S["Sheet"];

// Elections.
export type Contest = S["ContestView"];
export type CountedBallot = S["CountedView"];
export type CountInput = S["CountInput"];
export type CountSheetView = S["CountSheetView"];
export type DayMark = S["DayMark"];
export type ElectionBallot = S["ElectionBallot"];
export type ElectionBoard = S["ElectionBoard"];
export type BallotOutcome = S["BallotOutcome"];
export type Quorum = S["QuorumView"];
export type StreetTotal = S["StreetTotal"];
export type RollFound = S["Found"];
export type RollPick = S["Pick"];
export type ElectionPart = S["ElectionPart"];
export type ElectionRow = S["ElectionRow"];
export type CommitteeFigures = S["CommitteeFigures"];
export type ElectionTrial = S["ElectionTrial"];
export type Elector = S["Elector"];
export type Electorate = S["ElectorateView"];
export type ElectorateReport = S["ElectorateReport"];
export type Enrolment = S["Enrolment"];
export type Attendance = S["Attendance"];
export type TableVoter = S["TableVoter"];

// Service contracts.
export type Contract = S["ContractView"];
export type ContractEntry = S["ContractEntry"];
export type ContractMilestone = S["ContractMilestone"];
export type ContractRow = S["ContractRow"];
export type ContractSchedule = S["ContractSchedule"];
export type ContractStage = S["ContractStage"];
export type ContractTerms = S["ContractTerms"];

// Operations and notifications.
export type Affected = S["OpsAffected"];
export type Batch = S["BatchView"];
export type BatchItem = S["OpsBatchItem"];
export type BatchOrder = S["BatchOrder"];
export type DatabaseFigures = S["DatabaseFigures"];
export type Delivery = S["DeliveryView"];
export type EngineFigures = S["EngineFigures"];
export type Incident = S["IncidentView"];
export type IncidentDetail = S["IncidentPage"];
export type Monitor = S["Monitor"];
export type MonitorRow = S["MonitorRow"];
export type IncidentKind = Incident["kind"];
export type Lane = S["LaneView"];
export type HealthVerdict = S["HealthVerdict"];
export type SystemHealth = S["HealthView"];
export type TaskQueue = S["QueueView"];
export type Message = S["MessageView"];
export type NotifyChoice = S["ChoiceView"];
export type NotifyChoiceInput = S["ChoiceInput"];
export type CaseRuntime = S["InsideView"];
export type MessageTemplate = S["TemplateView"];
export type TemplateField = TemplateList["fields"][number];
export type TemplateList = S["TemplateList"];
export type TemplatePreview = S["TemplatePreview"];
export type TemplateWords = S["TemplateWords"];
export type NotifyHealth = S["NotifyHealth"];
export type RemedyOrder = S["RemedyOrder"];
export type Proposal = S["ProposalView"];
export type Remedy = S["RemedyOffer"];
export type RemedyResult = S["RemedyResult"];
export type Run = S["RunView"];
export type SavedView = S["OpsView"];

// Reports.
export type Briefing = S["BriefingView"];
export type BriefingRow = S["BriefingRow"];
export type DuePost = S["DuePost"];
export type Performance = S["PerformanceView"];

export type FormData = Record<string, unknown>;

export type Draft = Omit<S["DraftView"], "form"> & { form: FormData };
export type Procedure = Omit<S["Procedure"], "schema" | "ui"> & { schema: FieldSchema; ui: FormHints };
type FormVersion = Omit<S["FormVersion"], "form"> & { form: FormData };
export type Filing = Omit<S["FilingView"], "form" | "schema" | "ui" | "versions"> & {
  form: FormData;
  versions?: FormVersion[];
  schema: FieldSchema;
  ui: FormHints;
};
export type CaseGraph = S["ProcedureGraph"];
export type CaseDetail = Omit<S["CaseDetail"], "filing"> & { filing: Filing };

export interface Page<T> {
  items: T[];
  next?: string;
  /** The notice that the reader sees only a part of the list. */
  partial?: string;
}
export type Assumption = S["ProcedureAssumption"];
export type Forecast = S["ProcedureForecast"];
export type ForecastStep = S["ProcedureForecastStep"];
export type OpenWork = S["OpenWork"];
export type StaffReport = S["StaffReport"];
