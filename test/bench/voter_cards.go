package main

import (
	"bytes"
	"context"
	"fmt"
	"time"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	electionstore "gongzhi/internal/elections/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// maxCards is what the voter cards of the largest roll may take.
const maxCards = 30 * time.Second

// voterCards measures the voter cards (选民证) of the largest roll, as a Word file and as the page that
// the console prints.
func voterCards(ctx context.Context, b *bench) error {
	voters := maxVoters
	if b.quick {
		voters = 200
	}
	fmt.Fprintf(b.out,
		"The voter cards of a roll of %d people in groups of 60, from the request to the last byte.\nThe time that Word or a browser takes to lay the pages out is not included.\n",
		voters)

	return b.onEach(ctx, "cards", func(ctx context.Context, p *place) error {
		var number string
		if err := p.stored(ctx, func(s *stores.Store) (err error) {
			number, err = loadArrangedElection(ctx, s, voters)
			return err
		}); err != nil {
			return err
		}

		var rows [][]string
		err := p.runningAs(ctx, "jd01.jin", func(u *user) error {
			for _, format := range []string{"docx", "html"} {
				began := time.Now()
				file, err := u.Download(ctx, "/documents/election.voter_cards/"+format+"?case="+number)
				took := time.Since(began)
				if err != nil {
					return err
				}
				if cards := bytes.Count(file, []byte("示例-选民")); format == "html" && cards != voters {
					return fmt.Errorf("the page has %d cards of %d", cards, voters)
				}
				rows = append(rows, []string{format, ms(took), fmt.Sprint(len(file) >> 10), verdict(took < maxCards)})
			}
			return nil
		})
		if err != nil {
			return err
		}

		return p.table(fmt.Sprintf("format|ms|KiB|< %s", maxCards), rows)
	})
}

// loadArrangedElection stores an election whose roll is settled and whose stations are published, and
// returns its number.
func loadArrangedElection(ctx context.Context, s *stores.Store, voters int) (string, error) {
	if err := loadElections(ctx, s, 1); err != nil {
		return "", err
	}

	found, err := s.Reader().Cases(ctx, record.Scope{{Everything: true}},
		record.CaseFilter{Kind: election.Kind, Limit: 1})
	if err != nil {
		return "", err
	}

	kase, now := found.Items[0], time.Now()
	events := []procedure.Event{
		procedure.NewEvent(procedure.StageEntered, now, procedure.SystemEngine, "", procedure.Entered{
			Stage: election.Place.Name,
			Title: election.Place.Title,
			Round: 1,
		}),
		procedure.NewEvent(procedure.StageLeft, now, procedure.SystemEngine, "", procedure.Left{
			Stage:  election.Place.Name,
			Round:  1,
			Answer: procedure.Submit,
		}),
	}

	for i := range events {
		events[i].Case, events[i].Seq = kase.Number, kase.Seq+int64(i+1)
	}
	if _, err := s.Append(ctx, kase.Number, events); err != nil {
		return "", err
	}

	roll := make([]electorate.Elector, voters)
	for i := range roll {
		roll[i] = electorate.Elector{
			Name:   fmt.Sprint("示例-选民", i),
			ID:     "990101********0015",
			Group:  fmt.Sprintf("%d组", 1+i/60),
			Home:   fmt.Sprintf("%d-%d", 1+i/60, 101+i%60),
			Kind:   electorate.Local,
			Prints: electorate.Prints{Shown: fmt.Sprint(i)},
		}
	}

	electorate.AssignNumbers(roll)
	rolls := electionstore.New(s.Core, nil)
	_, err = rolls.BringElectorate(ctx, kase.Number, electorate.Place{District: "XW", Community: "E000"}, roll,
		electorate.Edition{Why: "bench", At: now})
	if err != nil {
		return "", err
	}

	_, err = rolls.SettleElectorate(ctx, kase.Number)
	return kase.Number, err
}
