package catalog

// What the rules of case data let pass, each with its reason. The conformance test refuses an entry that is no longer needed.

// exception lists, separated by spaces, some procedures and what is let pass in each of them.
type exception struct{ kinds, what, why string }

const (
	elections = "election by-election"
	planning  = "intent_on agency ceiling no_consortia lots renewals need from until start channel approval reserve kept kept_small kept_why contact"
	basics    = " title communities budget budget_line deposit"
)

var revised = []exception{{"report", "topic community", "the resident may have chosen wrongly; an answer of its own corrects them, with a reason"}}

// rewrites are the fields that a stage writes although the filing or an earlier stage has, by stage.
var rewrites = map[string][]exception{
	"annul_district":  {{"election-complaint election-void", "scope offices winners ground from reason", "a case has either this stage or the street's"}},
	"reseat_district": {{"election-complaint", "reseated voters erratum", "a case has either this stage or the street's"}},

	"sort": revised, "grid": revised, "local": revised, "street": revised, "dispatch": revised, "handle": revised,

	"alive":    {{"allowance", "age", "the age is counted anew each year"}},
	"rebank":   {{"allowance", "phone account", "they change while the allowance is paid"}},
	"adjust":   {{"subsistence", "applicant card phone household standard verified", "a household changes while it is supported"}},
	"readjust": {{"subsistence", "applicant card phone household standard verified", "the same, between two reviews"}},

	"decision": {{"admission", "content communities term start end person_days fen payer systems demands", "the joint meeting admits on conditions; the record keeps what was applied for"}},

	"refill":         {{"party", "runoff_held runoff_present runoff_issued runoff_returned", "a ruling leads to this meeting or to the runoff, never to both"}},
	"request":        {{"party", "term day seats", "the street proposes them; the organisation's own request establishes them"}},
	"runoff":         {{"party", "again", "the same re-vote, when the street's ruling has caused the tie"}},
	"runoff_recheck": {{"party", "second", "not stored; the second entry of another meeting's numbers"}},
	"method":         {{"election", "meetings", "a list to which each meeting adds its own row"}},
	"roll":           {{"by-election", "voters", "the scheme has the size of the old roll, this stage that of the renewed one"}},
	"nomination": {{elections, "reinstated", "not stored; a repeated election takes back a death that the void one has recorded"},
		{elections, "withdrawn deceased", "lists that grow from here on"}},
	"preselection":     {{elections, "people", "a selection from the vetted list"}},
	"revetting":        {{elections, "checks", "the vetting repeated, for further nominees"}},
	"write_in_vetting": {{elections, "checks", "the vetting repeated, for write-ins"}},
	"final": {{elections, "people", "a selection from the vetted list"},
		{elections, "withdrawn deceased", "lists that grow from the nomination on"},
		{elections, "voters roll_note", "a roll on paper was corrected; it takes a reason, and a notice follows"},
		{"election", "representatives women", "the same, where representatives vote"}},
	"stand_down": {{elections, "people", "whoever steps in comes from the vetted list"},
		{elections, "reinstated", "not stored; it takes a recorded withdrawal or death back"}},
	"renomination": {{elections, "people", "the nomination repeated; its vetting is repeated too"},
		{elections, "withdrawn deceased reinstated", "further candidates may leave meanwhile, or were recorded by mistake"}},
	"arrange": {{elections, "hours", "another ballot has its own hours, which its notice publishes"}},
	"new_day": {{elections, "day", "the law's own step after a failed vote; it is checked as the amendment is"}},
	"defence": {{"recall", "roll_note", "explains the size of the electorate that the street verifies here"}},
	"need":    {{"purchase", planning + basics, "the filing is a plan; the survey of needs establishes them"}},
	"again": {{"purchase", planning + basics + " qualifications survey asked heard", "a failed purchase is planned anew, and every later stage is repeated"},
		{"purchase", "weight deduction consortium_deduction criteria industry rhythm advance_rate bond_rate", "they are reviewed again"},
		{"recall", "hours", "another ballot has its own hours, which its notice publishes"}},
	"signing": {{"small-purchase", "from until", "the term as the contract has it; it may not begin before the signing"}},
	"start": {{"purchase", "from until", "the term as the notice announces it"}, {"purchase", "agency ceiling no_consortia contact lots", "as the notice publishes it"},
		{"purchase", "weight deduction consortium_deduction criteria", "rules that were reviewed are reviewed again"}},
	"renewal_terms": {{"purchase", "from until budget budget_line", "a renewal is filed with those of the year before; this stage establishes its own"}},
	"signed":        {{"purchase", "from until", "the term may not begin before the signing, nor be longer than announced"}},
	"report":        {{"purchase", "weight deduction criteria", "only where the notice stated none; otherwise they must equal the published ones"}},
	"revision":      {{"grant", "contact title needs budget source ceiling expected social conditions from until criteria", "the correction of the application"}},
	"notice":        {{"grant", "from until", "the term as the notice announces it"}},
	"review":        {{"grant", "proposals", "the judges may strike a proposal that passed the screening, and change nothing else"}},
	"change": {{"purchase", "ceiling consortium_deduction open open_at place contact weight deduction criteria", "a published correction (更正公告), possible only before the opening"},
		{"grant", "last from until", "a published correction, possible only before the last day"}},
}

// names are the text fields that name a person or a firm, each with what it refers to.
var names = []exception{
	{"admission", "contact", "free text that is shown and compared with nothing"},
	{elections, "people.name staff.name proxies.voter proxies.agent", "a line of the voters' roll, where one was imported"},
	{elections, "struck_voters.name added_voters", "a line of a roll that is kept on paper"},
	{elections, "checks.name pre_votes.name runners.name", "a row that the case's record proposes"},
	{elections, "cleared disqualified grounds.name namesakes ranking.name retired unfit", "computed from the record"},
	{elections, "withdrawn deceased barred", "a candidate, and somebody elected, of the case's record"},
	{"election", "organisers reserves representatives supervisors", "free text: residents without accounts"},
	{elections, "office_address office_phone", "free text that a notice publishes"},
	{"by-election", "sitting.name", "a member of the sitting committee"},
	{"recall", "people.name", "a member of the sitting committee"},
	{"election-complaint election-void", "winners", "somebody whom the election has elected"},
	{"election-complaint", "reseated.announced reseated.winner", "somebody whom the election has elected, and one of its candidates"},
	{"election-complaint", "by accused", "free text; the accused are compared with the accounts, for recusal"},
	{"departure", "name", "a member of the sitting committee"},
	{"party", "people", "free text: the platform keeps no list of Party members"},
	{"party", "votes.name again.name more.name refill.name refill_again.name", "a candidate, or a write-in: compared with those on the list"},
	{"party", "particulars.name second.name unfit unseated", "a candidate, or somebody whom the case has elected"},
	{"party", "secretary deputies", "somebody whom the case has elected"},
	{"grant", "contact.name", "free text that a notice publishes"},
	{"purchase", "contact.name finance.name sole_experts.name sole_experts.employer", "free text that a notice publishes"},
	{"purchase", "agency.agent", "a holder of the street's post for agencies"},
	{"purchase", "bidders.members.name bidders.members.code", "a member of a consortium; as sealed where there is an offer"},
	{"purchase", "asked", "free text: firms that were surveyed, and need not be registered"},
	{"purchase", "on_paper bidders.name final_paper.name offers.name sheets.bidder", "a bidder, by name or credit code; a sealed offer where there is one"},
	{"small-purchase", "supplier quotes.name payee", "free text: shops and firms that need not be registered, compared with each other"},
	{"grant", "proposals.name grants.name sheets.bidder", "a proposal that was handed in"},
	{"purchase grant", "judges.name replaced.name sheets.expert judges.ties", "outside experts, compared with each other and with the bidders"},
	{"purchase-inquiry purchase-challenge purchase-complaint", "by", "a firm, by name or credit code"},
}

// ownWork are the stages that can refuse or return, and that a post holds which may also file the case.
var ownWork = []exception{
	{"consent", "deliberation meeting", "the organiser records what the residents have decided"},
	{"consent", "committee-advice", "advice that decides nothing; both answers lead on"},
	{"purchase-challenge", "dismissal", "the office files a supplier's letter: he is the applicant"},
	{"purchase-complaint", "admission decision", "the office files a supplier's letter: he is the applicant"},
	{"appraisal", "read verify", "the street files the appraisal, and judges the secretaries"},
	{"deliberation", "screen", "a first check of what is entered for residents; other posts follow"},
	{"matching", "confirm", "the community says whether what the street has found meets its need"},
	{"expenses", "secretary_signs director_signs", "the claim of a secretary or a director passes over both, and goes to the other of them"},
	{"report", "sort dispatch extension holding", "the hotline enters what residents report, and judges the handlers' requests"},
	{"transfer", "review", "the secretary files for a Party member, and the street follows"},
	{"pairing", "match record check", "the street judges a pairing of a community and a unit, also one that it has proposed"},
}

// sharedNames are the fields and stages that a procedure names and lacks, because it shares a list with another one.
var sharedNames = []exception{
	{"election recall", "sitting", "all votes on paper share the terms of a ballot; a by-election has this one"},
	{"recall", "chairs vices members ranking", "the same; elections have these"},
	{"recall", "proxies", "it shares an amendment with the election, which has this stage"},
	{"by-election", "meeting_notice audit committee method chooser organisers reserves",
		"it shares the election's rules, and chooses no election committee"},
	{"election-void", "by phone against_street appeals ballot round", "it shares the rules of a complaint"},
	{"purchase-inquiry purchase-complaint", "about", "they share the rules of a challenge"},
}

// otherThen are the stages of an Option.Then to which the graph does not lead, as stage:answer>next.
var otherThen = []exception{
	{"consent", "certify:submit>witness", "the count comes first; released clients and stored tasks have this Then"},
}

// amendmentGaps are the steps at which an amendment is closed although it opens again later, as amendment>step.
var amendmentGaps = []exception{
	{elections, "add_station>witness add_station>arrange", "no ballot is ahead until the next one has been arranged"},
	{elections, "stand_down>count stand_down>witness stand_down>arrange", "it opens again before the next ballot"},
}

// unreasoned are the amendments that need no reason.
var unreasoned = []exception{
	{"leave", "early", "the filer only gives up leave that he was granted"},
	{elections, "add_mobile_voters", "the reason is a voter's health, and the box has published its own"},
}

// waivers are the amendments before any execution that take no form, because they change no value of it.
var waivers = []exception{
	{elections, "late_vetting", "it waives a limit of the platform, and every day of the form stays"},
}
