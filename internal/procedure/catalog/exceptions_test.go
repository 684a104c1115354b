package catalog

// What the rules of case data let pass, each with its reason. The conformance test refuses an entry that is
// no longer needed.

// exception lists, separated by spaces, some procedures and what is let pass in each of them.
type exception struct{ kinds, what, why string }

const (
	bothElections = "election by-election"
	planning      = "intent_on agency ceiling no_consortia lots renewals need from until start channel approval reserve kept kept_small kept_why contact"
	basics        = " title communities budget budget_line deposit"
)

var revised = []exception{{
	kinds: "report",
	what:  "topic community",
	why:   "the resident may have chosen wrongly; an answer of its own corrects them, with a reason",
}}

// rewrites are the fields that a stage writes although the filing or an earlier stage has, by stage.
var rewrites = map[string][]exception{
	"annul_district": {{
		kinds: "election-complaint election-void",
		what:  "scope offices winners ground from reason",
		why:   "a case has either this stage or the street's",
	}},
	"reseat_district": {{
		kinds: "election-complaint",
		what:  "reseated voters erratum",
		why:   "a case has either this stage or the street's",
	}},

	"sort":     revised,
	"grid":     revised,
	"local":    revised,
	"street":   revised,
	"dispatch": revised,
	"handle":   revised,

	"alive":  {{"allowance", "age", "the age is counted anew each year"}},
	"rebank": {{"allowance relief subsistence", "bank account", "they change after the approval"}},
	"adjust": {{
		kinds: "subsistence",
		what:  "applicant card phone household standard verified",
		why:   "a household changes while it is supported",
	}},
	"readjust": {{
		kinds: "subsistence",
		what:  "applicant card phone household standard verified",
		why:   "the same, between two reviews",
	}},

	"decision": {{
		kinds: "admission",
		what:  "content communities term start end person_days fen payer systems demands",
		why:   "the joint meeting admits on conditions; the record keeps what was applied for",
	}},

	"refill": {{
		kinds: "party",
		what:  "runoff_held runoff_present runoff_issued runoff_returned",
		why:   "a ruling leads to this meeting or to the runoff, never to both",
	}},
	"request": {{
		kinds: "party",
		what:  "organisation term day seats",
		why:   "the street proposes them; the organisation's own request establishes them",
	}},
	"recommend": {
		{"party", "people particulars contact", "it is asked if the request has named no candidates, or again"},
	},
	"session":        {{"party", "secretary deputies", "it is asked if the count has named no secretary"}},
	"runoff":         {{"party", "again", "the same re-vote, when the street's ruling has caused the tie"}},
	"runoff_recheck": {{"party", "second", "not stored; the second entry of another meeting's numbers"}},
	"method":         {{"election", "meetings", "a list to which each meeting adds its own row"}},
	"roll": {{
		kinds: "by-election",
		what:  "voters representatives",
		why:   "the scheme has the size of the old roll, this stage that of the renewed one",
	}},
	"nomination": {
		{
			kinds: bothElections,
			what:  "reinstated",
			why:   "not stored; a repeated election takes back a death that the void one has recorded",
		},
		{kinds: bothElections, what: "withdrawn deceased", why: "lists that grow from here on"},
	},
	"preselection":     {{bothElections, "people", "a selection from the vetted list"}},
	"revetting":        {{bothElections, "checks", "the vetting repeated, for further nominees"}},
	"write_in_vetting": {{bothElections, "checks", "the vetting repeated, for write-ins"}},
	"final": {
		{bothElections, "people", "a selection from the vetted list"},
		{bothElections, "withdrawn deceased", "lists that grow from the nomination on"},
	},
	"place": {
		{bothElections, "hours stations staff", "only earlier versions ask it, and their final list has none of these"},
	},
	"proxies": {{bothElections, "proxies", "only earlier versions ask it, and their final list has no proxies"}},
	"renomination": {
		{kinds: bothElections, what: "people particulars", why: "the nomination repeated; its vetting is repeated too"},
		{
			kinds: bothElections,
			what:  "withdrawn deceased reinstated",
			why:   "further candidates may leave meanwhile, or were recorded by mistake",
		},
	},
	"arrange": {{bothElections, "hours", "another ballot has its own hours, which its notice publishes"}},
	"new_day": {{bothElections, "day", "the law's own step after a failed vote; it is checked as the amendment is"}},
	"defence": {{"recall", "roll_note", "explains the size of the electorate that the street verifies here"}},
	"need":    {{"purchase", planning + basics, "the filing is a plan; the survey of needs establishes them"}},
	"agency_report": {
		{
			kinds: "purchase",
			what:  "open open_at place sole sole_experts finance bidders offers judges meeting tie_by tie_note awardee",
			why:   "a round has either this stage or those from the invitation to the result",
		},
		{kinds: "purchase", what: "start from until contact", why: "as the agency's notice has published it"},
	},
	"again": {
		{kinds: "purchase", what: "finished", why: "the agency may or may not have finished the new round"},
		{
			kinds: "purchase",
			what:  planning + basics + " qualifications survey asked heard",
			why:   "a failed purchase is planned anew, and every later stage is repeated",
		},
		{
			kinds: "purchase",
			what:  "weight deduction consortium_deduction criteria industry rhythm advance_rate bond_rate",
			why:   "they are reviewed again",
		},
		{kinds: "recall", what: "hours", why: "another ballot has its own hours, which its notice publishes"},
	},
	"signing": {{
		kinds: "small-purchase",
		what:  "from until",
		why:   "the term as the contract has it; it may not begin before the signing",
	}},
	"start": {
		{kinds: "purchase", what: "from until", why: "the term as the notice announces it"},
		{kinds: "purchase", what: "agency ceiling no_consortia contact lots", why: "as the notice publishes it"},
		{
			kinds: "purchase",
			what:  "weight deduction consortium_deduction criteria",
			why:   "rules that were reviewed are reviewed again",
		},
	},
	"renewal_terms": {{
		kinds: "purchase",
		what:  "from until budget budget_line",
		why:   "a renewal is filed with those of the year before; this stage establishes its own",
	}},
	"signed": {{
		kinds: "purchase",
		what:  "from until",
		why:   "the term may not begin before the signing, nor be longer than announced",
	}},
	"report": {{
		kinds: "purchase",
		what:  "weight deduction criteria",
		why:   "only where the notice stated none; otherwise they must equal the published ones",
	}},
	"revision": {{
		kinds: "grant",
		what:  "contact title needs budget source ceiling expected social conditions from until criteria",
		why:   "the correction of the application",
	}},
	"notice": {{"grant", "from until", "the term as the notice announces it"}},
	"review": {{
		kinds: "grant",
		what:  "proposals",
		why:   "the judges may strike a proposal that passed the screening, and change nothing else",
	}},
	"change": {
		{
			kinds: "purchase",
			what:  "ceiling consortium_deduction open open_at place contact weight deduction criteria",
			why:   "a published correction (更正公告), possible only before the opening",
		},
		{kinds: "grant", what: "last from until", why: "a published correction, possible only before the last day"},
	},
}

// names are the text fields that name a person or a firm, each with what it refers to.
var names = []exception{
	{kinds: "admission", what: "contact", why: "free text that is shown and compared with nothing"},
	{kinds: "admission", what: "ordered_by", why: "free text that is shown and compared with nothing"},
	{
		kinds: bothElections,
		what:  "people.name staff.name proxies.voter proxies.agent",
		why:   "a line of the voters' roll, where one was imported",
	},
	{
		kinds: "election by-election party election-programme recall",
		what:  "clerks",
		why:   "an account of the community, found by its name",
	},
	{kinds: bothElections, what: "struck_voters.name added_voters", why: "a line of a roll that is kept on paper"},
	{kinds: bothElections, what: "particulars.name", why: "a nominee of the same form"},
	{
		kinds: bothElections,
		what:  "checks.name pre_votes.name runners.name",
		why:   "a row that the case's record proposes",
	},
	{
		kinds: bothElections,
		what:  "cleared disqualified grounds.name namesakes ranking.name retired unfit",
		why:   "computed from the record",
	},
	{
		kinds: bothElections,
		what:  "withdrawn deceased barred",
		why:   "a candidate, and somebody elected, of the case's record",
	},
	{
		kinds: "election",
		what:  "organisers reserves representatives supervisors group_leaders.name",
		why:   "free text: residents without accounts",
	},
	{kinds: bothElections, what: "office_address office_phone", why: "free text that a notice publishes"},
	{kinds: "by-election recall", what: "representatives", why: "free text: residents without accounts"},
	{kinds: "by-election", what: "sitting.name", why: "a member of the sitting committee"},
	{kinds: "recall", what: "people.name", why: "a member of the sitting committee"},
	{kinds: "election-complaint election-void", what: "winners", why: "somebody whom the election has elected"},
	{
		kinds: "election-complaint",
		what:  "reseated.announced reseated.winner",
		why:   "somebody whom the election has elected, and one of its candidates",
	},
	{
		kinds: "election-complaint",
		what:  "by accused",
		why:   "free text; the accused are compared with the accounts, for recusal",
	},
	{kinds: "departure", what: "name", why: "a member of the sitting committee"},
	{kinds: "party", what: "people", why: "free text: the platform keeps no list of Party members"},
	{
		kinds: "party",
		what:  "votes.name again.name more.name refill.name refill_again.name",
		why:   "a candidate, or a write-in: compared with those on the list",
	},
	{
		kinds: "party",
		what:  "particulars.name second.name unfit unseated",
		why:   "a candidate, or somebody whom the case has elected",
	},
	{kinds: "party", what: "secretary deputies", why: "somebody whom the case has elected"},
	{kinds: "grant", what: "contact.name", why: "free text that a notice publishes"},
	{
		kinds: "purchase",
		what:  "contact.name finance.name sole_experts.name sole_experts.employer",
		why:   "free text that a notice publishes",
	},
	{kinds: "purchase", what: "agency.agent", why: "a holder of the street's post for agencies"},
	{
		kinds: "purchase",
		what:  "bidders.members.name bidders.members.code",
		why:   "a member of a consortium; as sealed where there is an offer",
	},
	{kinds: "purchase", what: "asked", why: "free text: firms that were surveyed, and need not be registered"},
	{
		kinds: "purchase",
		what:  "on_paper bidders.name final_paper.name offers.name withdrawn sheets.bidder",
		why:   "a bidder, by name or credit code; a sealed offer where there is one",
	},
	{
		kinds: "small-purchase",
		what:  "supplier quotes.name payee",
		why:   "free text: shops and firms that need not be registered, compared with each other",
	},
	{kinds: "grant", what: "proposals.name grants.name sheets.bidder", why: "a proposal that was handed in"},
	{kinds: "purchase grant", what: "signs.bidders", why: "the bidders that a sign of collusion concerns, by label"},
	{
		kinds: "purchase grant",
		what:  "judges.name replaced.name sheets.expert judges.ties",
		why:   "outside experts, compared with each other and with the bidders",
	},
	{
		kinds: "purchase-inquiry purchase-challenge purchase-complaint",
		what:  "by",
		why:   "a firm, by name or credit code",
	},
}

// ownWork are the stages that can refuse or return, and that a post holds which may also file the case.
var ownWork = []exception{
	{kinds: "consent", what: "deliberation meeting", why: "the organiser records what the residents have decided"},
	{kinds: "consent", what: "committee-advice", why: "advice that decides nothing; both answers lead on"},
	{kinds: "consent", what: "committee-opinion", why: "advice that decides nothing; the vote does not wait for it"},
	{kinds: "purchase-challenge", what: "dismissal", why: "the office files a supplier's letter: he is the applicant"},
	{
		kinds: "purchase-complaint",
		what:  "admission decision",
		why:   "the office files a supplier's letter: he is the applicant",
	},
	{kinds: "appraisal", what: "read verify", why: "the street files the appraisal, and judges the secretaries"},
	{kinds: "deliberation", what: "screen", why: "a first check of what is entered for residents; other posts follow"},
	{kinds: "matching", what: "confirm", why: "the community says whether what the street has found meets its need"},
	{
		kinds: "expenses",
		what:  "secretary_signs director_signs",
		why:   "the claim of a secretary or a director passes over both, and goes to the other of them",
	},
	{
		kinds: "report",
		what:  "sort dispatch extension holding",
		why:   "the hotline enters what residents report, and judges the handlers' requests",
	},
	{kinds: "transfer", what: "review", why: "the secretary files for a Party member, and the street follows"},
	{
		kinds: "pairing",
		what:  "match record check",
		why:   "the street judges a pairing of a community and a unit, also one that it has proposed",
	},
}

// sharedNames are the fields and stages that a procedure names and lacks, because it shares a list with another one.
var sharedNames = []exception{
	{
		kinds: "election recall",
		what:  "sitting",
		why:   "all votes on paper share the terms of a ballot; a by-election has this one",
	},
	{kinds: "recall", what: "chairs vices members ranking", why: "the same; elections have these"},
	{kinds: "recall", what: "proxies", why: "it shares an amendment with the election, which has this stage"},
	{
		kinds: "by-election",
		what:  "meeting_notice audit committee method chooser organisers reserves",
		why:   "it shares the election's rules, and chooses no election committee",
	},
	{
		kinds: "election-void",
		what:  "by phone against_street appeals ballot round",
		why:   "it shares the rules of a complaint",
	},
	{kinds: "purchase-inquiry purchase-complaint", what: "about", why: "they share the rules of a challenge"},
}

// otherThen are the stages of an Option.Then to which the graph does not lead, as stage:answer>next.
var otherThen = []exception{
	{"consent", "certify:submit>witness", "the count comes first; stored tasks have this Then"},
}

// amendmentGaps are the steps at which an amendment is closed although it opens again later, as amendment>step.
var amendmentGaps = []exception{
	{
		bothElections,
		"add_station>witness add_station>arrange",
		"no ballot is ahead until the next one has been arranged",
	},
	{bothElections, "stand_down>count stand_down>witness stand_down>arrange", "it opens again before the next ballot"},
}

// unreasoned are the amendments that need no reason.
var unreasoned = []exception{
	{"leave", "early", "the filer only gives up leave that he was granted"},
	{bothElections, "add_mobile_voters", "the reason is a voter's health, and the box has published its own"},
	{
		bothElections,
		"stand_down correct_roll",
		"the form records who has left or what has changed, and a notice says so",
	},
	{bothElections, "more_nominees change_place more_proxies", "they add what the law allows until a last day"},
}

// owed are the amendments for which the case waits once they are open.
var owed = []exception{
	{"purchase", "termination", "the notice that a contract has ended is due within a period"},
}

// waivers are the amendments before any execution that take no form, because they change no value of it.
var waivers = []exception{
	{bothElections, "late_vetting", "it waives a limit of the platform, and every day of the form stays"},
}
