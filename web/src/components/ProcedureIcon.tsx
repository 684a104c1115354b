import {
  AuditOutlined,
  CalendarOutlined,
  ClusterOutlined,
  CommentOutlined,
  EnvironmentOutlined,
  FieldTimeOutlined,
  FileProtectOutlined,
  FileTextOutlined,
  FlagOutlined,
  HeartOutlined,
  HomeOutlined,
  IdcardOutlined,
  LikeOutlined,
  LogoutOutlined,
  PayCircleOutlined,
  QuestionCircleOutlined,
  ScheduleOutlined,
  ShoppingCartOutlined,
  ShoppingOutlined,
  SmileOutlined,
  StarOutlined,
  StopOutlined,
  TeamOutlined,
  UnorderedListOutlined,
  UserAddOutlined,
  UserDeleteOutlined,
} from "@ant-design/icons";
import type { ComponentType } from "react";
import { lookUpKind } from "../lib/kinds";

const icons: Record<string, ComponentType> = {
  admission: AuditOutlined,
  refusal: StopOutlined,
  revision: UnorderedListOutlined,
  consent: LikeOutlined,
  convention: FileProtectOutlined,
  purchase: ShoppingOutlined,
  "small-purchase": ShoppingCartOutlined,
  "purchase-inquiry": QuestionCircleOutlined,
  "purchase-challenge": QuestionCircleOutlined,
  "purchase-complaint": QuestionCircleOutlined,
  grant: HeartOutlined,
  "grant-project": HeartOutlined,
  election: TeamOutlined,
  "election-programme": ScheduleOutlined,
  "election-postponement": FieldTimeOutlined,
  "election-complaint": QuestionCircleOutlined,
  "election-void": StopOutlined,
  party: StarOutlined,
  "by-election": UserAddOutlined,
  recall: UserDeleteOutlined,
  departure: LogoutOutlined,
  allowance: PayCircleOutlined,
  appraisal: StarOutlined,
  assembly: HomeOutlined,
  claim: PayCircleOutlined,
  conference: ClusterOutlined,
  deliberation: CommentOutlined,
  expenses: PayCircleOutlined,
  fund: PayCircleOutlined,
  leave: CalendarOutlined,
  lift: HomeOutlined,
  major: FlagOutlined,
  matching: ClusterOutlined,
  membership: StarOutlined,
  pairing: ClusterOutlined,
  recruitment: IdcardOutlined,
  relief: HeartOutlined,
  report: EnvironmentOutlined,
  resolution: CommentOutlined,
  subsistence: HeartOutlined,
  survey: SmileOutlined,
  transfer: IdcardOutlined,
};

/** The icon of a procedure, on a coloured square. */
export function ProcedureIcon({ kind = "", tone = "pale" }: { kind?: string; tone?: "solid" | "pale" | "grey" }) {
  const Icon = lookUpKind(icons, kind) ?? FileTextOutlined;
  return (
    <span className={`procedure-icon procedure-icon-${tone}`} aria-hidden>
      <Icon />
    </span>
  );
}
