package elections

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Two people type in each polling station's count sheet independently, and each such entry is called a reading. This
// file lists all readings for an audit, while keeping users from copying each other's figures.

// CountReading is one entry of a count sheet, also one that was corrected or set aside.
type CountReading struct {
	Station string    `json:"station" doc:"the name of the polling station whose sheet was entered"`
	Round   int       `json:"round" doc:"the number of times that the ballots had been ordered to be counted again"`
	Name    string    `json:"name" doc:"the name of the person who made the entry"`
	At      time.Time `json:"at" doc:"the time of the entry"`
	Attempt int       `json:"attempt" doc:"the entry's number among those of this person for this station and round, from 1"`
	Outcome string    `json:"outcome" doc:"the result of comparing the entry with the other person's"`
	Figures []string  `json:"figures,omitempty" doc:"the entry's figures, for witnesses and auditors; while the station's sheet is open, for nobody who could enter it. They have no votes if the ballot has votes_withheld"`

	user string
}

// listCountReadings returns every entry of a ballot's count sheets; sheets are the current ones. All users see who
// entered when. Only witnesses and auditors see the figures, after the polls close, and not while they could still
// enter that sheet. withheld is true if nobody sees the votes, because those of a mobile box could follow from them.
func (s *Service) listCountReadings(
	ctx context.Context, kase record.Case, b count.Ballot, sheets []count.Sheet,
) (views []CountReading, withheld bool, err error) {
	all, err := s.Counting.CountReadings(ctx, kase.Number, b.N)
	if err != nil || len(all) == 0 {
		return nil, false, err
	}
	withheld = b.WithholdsVotes(all)

	who := access.From(ctx)
	kind, _ := s.Cases.Procedure(kase.Kind)
	reviews, err := s.isCountReviewer(ctx, kase, kind)
	if err != nil {
		return nil, false, err
	}

	_, isClerk, err := s.findClerk(ctx, kase)
	if err != nil {
		return nil, false, err
	}

	counts := isClerk || holdsAnyRole(who, access.Enterers(kind)) ||
		slices.ContainsFunc(all, func(r count.Reading) bool { return r.By == who.User.ID })
	type author struct {
		round         int
		station, user string
	}

	attempts := map[author]int{}
	for _, r := range all {
		by := author{round: r.Round, station: r.Station, user: r.By}
		attempts[by]++
		v := CountReading{
			Station: r.Station,
			Round:   r.Round,
			Name:    r.Name,
			At:      r.At,
			Attempt: attempts[by],
			Outcome: describeReading(r),
			user:    r.By,
		}

		// The current sheet also decides whether entries of earlier rounds are shown, so that nobody can
		// copy a recount from them.
		settled := count.SheetAt(sheets, r.Station).Agreed()
		if reviews && (settled || !counts) && b.CheckPollsClosed(s.Clock.Now()) == nil {
			v.addFigures(r, withheld)
		}

		views = append(views, v)
	}

	return views, withheld, nil
}

// addFigures adds the figures of an entry and the lines on which it differed, or only its ballot papers.
func (r *CountReading) addFigures(entry count.Reading, withholdsVotes bool) {
	if withholdsVotes {
		r.Figures = append(entry.Papers(), "为保护流动票箱选民的投票秘密，不显示得票")
		return
	}

	r.Figures = entry.Figures()
	if len(entry.Differs) > 0 {
		r.Outcome += "：" + strings.Join(entry.Differs, "；")
	}
}

// withholdOwnVotes removes the votes from the user's own entries of agreed sheets. The others may need correcting.
func (b *ElectionBallot) withholdOwnVotes() {
	for _, sheet := range b.Sheets {
		if sheet.Agreed && sheet.Mine != nil {
			sheet.Mine.removeVotes()
		}
	}
}

// isCountReviewer reports whether the session is an auditor, or a witness of the election.
func (s *Service) isCountReviewer(ctx context.Context, kase record.Case, kind procedure.Procedure) (bool, error) {
	if slices.ContainsFunc(access.From(ctx).Seats(kase.Kind), func(seat access.Seat) bool {
		return seat.Post.Role == procedure.Auditor
	}) {
		return true, nil
	}
	_, witnesses, err := s.findActor(ctx, kase, kind.Witnesses)
	return witnesses, err
}

// holdsAnyRole reports whether a user has one of the roles in any own or delegated post, not only in the active one.
func holdsAnyRole(who *access.Principal, roles []procedure.Role) bool {
	return slices.ContainsFunc(who.AllPosts(), func(p record.Post) bool { return slices.Contains(roles, p.Role) })
}

// describeReading says in Chinese how an entry compared with the other person's entry.
func describeReading(r count.Reading) string {
	text := "首次录入"
	switch {
	case r.Agreed:
		text = "与另一录入人一致"
	case len(r.Differs) > 0:
		text = fmt.Sprintf("与另一录入人有 %d 处不一致", len(r.Differs))
	}
	if r.Third {
		text = "作为第三录入人录入，" + text
	}
	return text
}

// warnOfRepeatedEntries returns a warning for each user who entered a sheet more than twice, perhaps guessing
// the other's figures.
func warnOfRepeatedEntries(readings []CountReading) (notes []string) {
	for i, r := range readings {
		last := !slices.ContainsFunc(readings[i+1:], func(o CountReading) bool {
			return o.Round == r.Round && o.Station == r.Station && o.user == r.user
		})
		if last && r.Attempt > 2 {
			notes = append(notes, fmt.Sprintf("%s的计票单已由%s录入 %d 次。", r.Station, r.Name, r.Attempt))
		}
	}
	return notes
}

// archiveReadings adds one file to a for each entry of the case's count sheets. Figures that the user may not
// see are left out.
func (s *Service) archiveReadings(ctx context.Context, kase record.Case, a *cases.Archive) error {
	ballots, err := s.Counting.AllBallots(ctx, kase.Number)
	if err != nil {
		return err
	}

	for _, b := range ballots {
		sheets, err := s.Counting.CountSheets(ctx, kase.Number, b.N)
		if err != nil {
			return err
		}
		readings, _, err := s.listCountReadings(ctx, kase, b, sheets)
		if err != nil {
			return err
		}
		for _, r := range readings {
			a.Add("计票单的录入记录", r.archiveFile(kase.Number, b))
		}
	}

	return nil
}

// archiveFile returns the entry as a file of the archive. It has content only if the user may see the figures.
func (r CountReading) archiveFile(number string, b count.Ballot) cases.ArchiveFile {
	p := cases.ArchiveFile{
		Name:   fmt.Sprintf("第 %d 次投票，%s的计票单", b.N, r.Station),
		What:   fmt.Sprintf("%s第 %d 次录入，%s", r.Name, r.Attempt, r.Outcome),
		At:     r.At,
		Link:   electionLink(number),
		Folder: "计票单",
		By:     procedure.Actor{Name: r.Name},
	}

	if r.Round > 0 {
		p.Name += fmt.Sprintf("（第 %d 次重新清点）", r.Round)
	}
	if r.Figures != nil {
		text := p.Name + "\n" + p.What + "\n\n" + strings.Join(r.Figures, "\n") + "\n"
		p.Content = func(context.Context) ([]byte, error) { return []byte(text), nil }
	}

	return p
}
