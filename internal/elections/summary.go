package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Summary is the table of results of a programme (换届工作), the case in which a subdistrict office runs the
// elections of its communities together.
type Summary struct {
	Rows []SummaryRow
	// Opinion is what the street has written when it concluded the programme.
	Opinion string
}

// SummaryRow is one election of a Summary. All texts are in Chinese.
type SummaryRow struct {
	Community string // its name
	Body      string // 党组织, 居民委员会
	Case      string
	Elected   bool   // it has a result that stands
	State     string // 已选出, or why not
	// Day, Turnout and Members are empty unless Elected.
	Day     calendar.Date
	Turnout string // 160/200
	Members string // 甲（主任）、乙（委员）
}

// Office is a post of a community, such as its director, with the people who may hold it according to the last
// election.
type Office struct {
	Role procedure.Role
	// Head is who should hold it; empty: nobody is elected to it.
	Head string
	// Members are the body that Head leads, Head included. Nobody else should hold the post.
	Members []string
	// Former are those who have left a body whose Members are not known. Anybody else may hold the post.
	Former []string
	// Eligible are the members of whom one should get the post, if there is no Head and no holder may stay.
	Eligible []string
	// Settled is the day on which Members were published, if the platform does not learn of later changes.
	// Whoever was appointed after that day may stay.
	Settled calendar.Date
}
