package procedure

// The built-in job roles, which procedures and the policy table name. A post is a role that a user holds in an
// organisation (unit) for a term. A street is a subdistrict office, and a community is a neighbourhood below it.
const (
	DepartmentClerk  Role = "department.clerk"  // 部门经办人
	DepartmentHead   Role = "department.head"   // 部门负责人
	AdmissionOffice  Role = "admission.office"  // 准入办: handles requests to give communities work
	AdmissionMember  Role = "admission.member"  // 联审成员: reviews those requests
	JointMeeting     Role = "joint.meeting"     // 准入联席会议召集人: convenes the meeting that decides them
	Supervision      Role = "supervision"       // 督查: supervises the other offices
	GovernmentOffice Role = "government.office" // 区政府办: the district government's office
	StreetOffice     Role = "street.office"     // 街道社区办: the street's office for communities
	StreetHead       Role = "street.head"       // 街道负责人: decides what the street buys
	StreetCounsel    Role = "street.counsel"    // 法律顾问 of the street
	// 采购审查小组 of the street: purchasing, finance, business and supervision
	PurchaseReview    Role = "purchase.review"
	PurchaseOffice    Role = "purchase.office"    // 政府采购监管 of the finance department
	CommunityDirector Role = "community.director" // 社区主任（居委会）
	PartySecretary    Role = "party.secretary"    // 社区党组织书记: the community's Party secretary
	OwnersCommittee   Role = "owners.committee"   // 业委会主任: chairs the homeowners' committee
	Witness           Role = "vote.witness"       // 居务监督委员会主任: witnesses the count of a vote
	ElectionCommittee Role = "election.committee" // 居民选举委员会主任
	GridWorker        Role = "grid.worker"        // 网格员: looks after one part of a community
	StreetParty       Role = "street.party"       // 街道党建办: the street's office for Party affairs
	Organisation      Role = "organisation"       // 区委组织部: the district's Party personnel department
	Hotline           Role = "hotline"            // 区城运中心: dispatches what residents report, and calls them back
	Operator          Role = "operator"           // 运行监控
	Admin             Role = "admin"              // 系统管理
	Auditor           Role = "auditor"            // 审计
)

// The roles that no stage is assigned to. They can be held in a unit of any level.
const (
	Assistant      Role = "assistant"       // 代拟: prepares filings and answers, which a colleague of the unit submits
	UnitReader     Role = "unit.reader"     // 本单位查阅: reads the cases and reports of the unit and those below it
	DistrictReader Role = "district.reader" // 全区查阅: reads the cases and reports of the district
	// of a custom post without duties, or that drafts: its cases and tasks belong to the person
	Member Role = "member"
)

// PurchaseAgent (采购代理) works for an agency that a street has mandated. No stage is assigned to the role: a purchase
// that names the person assigns them some of the buyer's tasks.
const PurchaseAgent Role = "purchase.agent"

// Resident is the role of a resident, who holds no post: see ResidentOf.
const Resident Role = "resident"

var roleTitles = map[Role]string{
	DepartmentClerk:   "部门经办人",
	DepartmentHead:    "部门负责人",
	AdmissionOffice:   "准入办",
	AdmissionMember:   "联审成员",
	JointMeeting:      "准入联席会议召集人",
	Supervision:       "督查",
	GovernmentOffice:  "区政府办",
	StreetOffice:      "街道社区办",
	CommunityDirector: "社区主任",
	StreetHead:        "街道负责人",
	StreetCounsel:     "法律顾问",
	PurchaseReview:    "采购审查小组",
	PurchaseOffice:    "政府采购监管",
	PartySecretary:    "社区党组织书记",
	OwnersCommittee:   "业委会主任",
	Witness:           "居务监督委员会主任",
	ElectionCommittee: "选举委员会主任",
	GridWorker:        "网格员",
	StreetParty:       "街道党建办",
	Organisation:      "区委组织部",
	Hotline:           "区城运中心",
	Resident:          "居民",
	Supplier:          "供应商",
	Service:           "对接系统",
	Operator:          "运行监控",
	Admin:             "系统管理",
	Auditor:           "审计",
	Assistant:         "代拟",
	UnitReader:        "本单位查阅",
	DistrictReader:    "全区查阅",
	Member:            "工作人员",
	PurchaseAgent:     "采购代理",
	StreetStaff:       "街道的工作人员",
	CommunityStaff:    "社区的工作人员",
	DepartmentStaff:   "部门的工作人员",
}

// SeparatedRoles returns the posts of which nobody may hold two (三员分立): system administrator, security officer and
// auditor. 运行监控 is the security officer: it monitors everything and must approve before somebody gets one of these
// posts, but grants none itself.
func SeparatedRoles() []Role { return []Role{Admin, Operator, Auditor} }

// Title returns the role's Chinese name.
func (r Role) Title() string {
	if t, ok := roleTitles[r]; ok {
		return t
	}
	if _, title, own := r.parseCustom(); own {
		return title
	}
	if _, name, isOffice := r.parseOffice(); isOffice {
		return name
	}
	return string(r)
}

// GrantableRoles returns the roles that an administrator can grant: Roles, Assistant, the two reader roles
// and PurchaseAgent.
func GrantableRoles() []Role {
	return append(Roles(), Assistant, UnitReader, DistrictReader, PurchaseAgent)
}

// ReadsOwnCasesOnly reports whether a role reads only the cases in which the person or the post has a part.
func (r Role) ReadsOwnCasesOnly() bool { return r == Member || r == PurchaseAgent || r.Own() }

// IsReadOnly reports whether a role reads cases and never acts on them.
func (r Role) IsReadOnly() bool { return r == UnitReader || r == DistrictReader }

// Roles lists the roles to which a stage, a task or a policy can be assigned.
func Roles() []Role {
	return []Role{
		DepartmentClerk, DepartmentHead, AdmissionOffice, AdmissionMember, JointMeeting, Supervision, GovernmentOffice,
		StreetOffice, StreetHead, StreetCounsel, PurchaseReview, PurchaseOffice, CommunityDirector, PartySecretary,
		OwnersCommittee, Witness, ElectionCommittee, GridWorker, StreetParty, Organisation, Hotline, Operator, Admin,
		Auditor,
	}
}

// Level returns the level of the units that have such a post. It is Department for an unknown role, or one
// held at any level.
func (r Role) Level() Level {
	switch r {
	case CommunityDirector, PartySecretary, OwnersCommittee, Witness, ElectionCommittee, GridWorker, CommunityStaff:
		return Community
	case StreetOffice, StreetHead, StreetCounsel, PurchaseReview, StreetParty, PurchaseAgent, StreetStaff:
		return Street
	}
	if level, _, own := r.parseCustom(); own {
		return level
	}
	if level, _, isOffice := r.parseOffice(); isOffice {
		return level
	}
	return Department
}

// IsDistrictRole reports whether a role is a built-in one at department level. Assistant, UnitReader, Member, offices
// and custom roles are not.
func (r Role) IsDistrictRole() bool {
	return r.Level() == Department && r != Assistant && r != UnitReader && r != Member && !r.Own() && !r.IsOffice()
}

// Supplier is the role in which a supplier files a letter on its own pages. It is not a post.
const Supplier Role = "supplier"
