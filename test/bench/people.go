package main

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// maxFound is what finding a person among accounts may take.
const (
	maxFound = 200 * time.Millisecond
	accounts = 2000
)

// people measures the choice of a person, by everything that is typed until he is found, and the administrator's
// list of accounts.
func people(ctx context.Context, b *bench) error {
	n, repeat := accounts, 50
	if b.quick {
		n, repeat = 100, 2
	}
	fmt.Fprintf(b.out,
		"GET /people among %d accounts, for what a clerk types: nothing, a part of a name, a unit, a unit and a post, what nobody is called.\nThen all of GET /users, page by page, as the administrator's list asks for them.\n",
		n)

	return b.onEach(ctx, "people", func(ctx context.Context, p *place) error {
		if err := p.stored(ctx, func(s *stores.Store) error { return loadAccounts(ctx, s, n) }); err != nil {
			return err
		}
		if err := analyse(ctx, p.address); err != nil {
			return err
		}

		var found, listed sample
		err := p.runningAs(ctx, "jd01.jin", func(u *user) error {
			for range repeat {
				for text, least := range map[string]int{"": n, "第7": n / 100, "梧桐里": 1, "梧桐里 街道经办": 1, "没有这个人": 0} {
					var page struct {
						People []record.User
						More   int
					}
					began := time.Now()
					if err := u.Get(ctx, "/people?text="+url.QueryEscape(text), &page); err != nil {
						return err
					}
					found = append(found, time.Since(began))
					if all := len(page.People) + page.More; all < least {
						return fmt.Errorf("%q finds %d people", text, all)
					}
				}
			}

			began := time.Now()
			for after, all := "", 0; all < n; {
				var page []struct{ User string }
				if err := u.Get(ctx, "/users?after="+url.QueryEscape(after), &page); err != nil {
					return err
				}
				if len(page) == 0 {
					return fmt.Errorf("the list ends after %d accounts", all)
				}
				after, all = page[len(page)-1].User, all+len(page)
			}

			listed = append(listed, time.Since(began))
			return nil
		})
		if err != nil {
			return err
		}

		return p.table(fmt.Sprintf("requests|p50 ms|p95 ms|max ms|p95 < %s|all accounts ms", maxFound), [][]string{{
			fmt.Sprint(len(found)),
			ms(found.at(50)),
			ms(found.at(95)),
			ms(found.at(100)),
			verdict(found.at(95) < maxFound),
			ms(listed.at(100)),
		}})
	})
}

// loadAccounts puts people into the streets and departments of 星梧区, each with a post.
func loadAccounts(ctx context.Context, s *stores.Store, n int) error {
	units, err := s.Units(ctx)
	if err != nil {
		return err
	}
	for i := range n {
		id := fmt.Sprintf("bench%04d", i)
		unit := units[i%len(units)]
		err := s.CreateAccount(ctx, record.User{ID: id, Name: fmt.Sprintf("示例-第%d", i)}, "no hash",
			record.Post{User: id, Unit: unit.Code, Role: procedure.StreetOffice, RoleName: "街道经办", From: "2026-01-01"})
		if err != nil {
			return err
		}
	}
	return nil
}
