package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/stores"
)

// leastBallots is what is required of the ratio.
const leastBallots = 0.7

// accept measures how many ballots a second are accepted through the API, against the bare commits.
func (v *voting) accept(ctx context.Context) (err error) {
	each := max(v.casts/rounds/voteClients, 1) * voteClients
	total := each * (rounds + 1)
	number := v.numbers[0]
	var secret ballot.Secret

	err = v.stored(ctx, func(s *stores.Store) (err error) {
		secret, err = openPoll(ctx, s, number, total, newLaps())
		return err
	})
	if err := errors.Join(err, analyse(ctx, v.address)); err != nil {
		return err
	}

	plain, err := v.bareVotes(ctx, total)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, plain.close()) }()

	var done []pace
	var ratios string
	err = v.running(ctx, func(s *shape) (err error) {
		c := newCasters(s.base, secret, number, total)
		defer c.close()
		done, ratios, err = inTurns(each, each,
			func(first, n int) (pace, error) { return c.cast(ctx, first, n) },
			func(first, n int) (pace, error) { return plain.commit(ctx, false, first, n) },
			func(first, n int) (pace, error) { return plain.commit(ctx, true, first, n) })
		return err
	})
	if err != nil {
		return err
	}

	err = v.stored(ctx, func(s *stores.Store) error { return counted(ctx, s, number, total, total) })
	if err := errors.Join(err, plain.check(ctx, total)); err != nil {
		return err
	}
	return v.printCasts(plain.name(), done, ratios)
}

func (v *voting) printCasts(bare string, done []pace, ratios string) error {
	row := func(name string, s pace) []string {
		cells := []string{
			name,
			strconv.Itoa(s.done),
			fmt.Sprintf("%.0f", s.rate()),
			fmt.Sprintf("%.2f", done[0].rate()/s.rate()),
			"",
		}
		if len(s.took) > 0 {
			cells[4] = ms(s.took.at(50)) + " / " + ms(s.took.at(95))
		}
		return cells
	}

	base, name := done[1], "own rows"
	if done[2].rate() > base.rate() {
		base, name = done[2], "shared rows"
	}
	ratio := done[0].rate() / base.rate()

	return v.table("side|ballots|per second|product's ratio to it|p50 / p95 ms", [][]string{
		row("product: POST /vote/cast", done[0]),
		row(bare+": own rows", done[1]),
		row(bare+": and the shared rows", done[2]),
		{
			"required",
			"",
			"",
			fmt.Sprintf("≥ %.1f to the faster (%s, %.2f): %s",
				leastBallots, name, ratio, verdict(ratio >= leastBallots)),
		},
		{"ratio to the own rows by round: " + ratios},
	})
}

// casters are people with a connection each and the codes of their letters.
type casters struct {
	users []*user
	codes []string
}

func newCasters(base string, secret ballot.Secret, number string, total int) *casters {
	c := &casters{users: make([]*user, voteClients), codes: make([]string, total)}
	for i := range c.users {
		c.users[i] = visitor(base)
	}
	for i := range c.codes {
		c.codes[i] = secret.Code(number, voterNo(i+1, total))
	}
	return c
}

func (c *casters) close() { closeAll(c.users) }

// cast has n voters cast their ballots, from a first one on. Each answer must be the receipt of this ballot.
func (c *casters) cast(ctx context.Context, first, n int) (pace, error) {
	return timed(ctx, voteClients, n, func(ctx context.Context, client, i int) error {
		voter := first + i + 1
		var r ballot.Receipt
		body := map[string]any{"code": c.codes[voter-1], "choice": choice(voter)}
		if err := c.users[client].Post(ctx, "/vote/cast", body, &r); err != nil {
			return err
		}
		if r.Choice != choice(voter) || r.N != 1 || r.Tracker != ballot.Tracker(r.Leaf) {
			return fmt.Errorf("the ballot of voter %d was answered with %+v", voter, r)
		}
		return nil
	})
}
