package store_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/storetest"
)

// ASupplier is a supplier by its number.
func ASupplier(n int) bidding.Supplier {
	codes := []string{"91350100M000100Y43", "52110108MJ01234562"}
	return bidding.Supplier{
		ID:      fmt.Sprintf("supplier-%d", n),
		Code:    codes[n%len(codes)],
		Name:    fmt.Sprintf("示例-暖阳养老服务%d", n),
		Contact: "示例-岑联",
		Phone:   "010-5550100",
		At:      storetest.Now.UTC(),
	}
}

// files is a place for the files of offers.
type files struct {
	mu  sync.Mutex
	all map[string][]byte
}

func (f *files) Put(_ context.Context, key string, content []byte) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.all[key] = content
	return nil
}

func (f *files) Open(_ context.Context, key string) (io.ReadCloser, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return io.NopCloser(bytes.NewReader(f.all[key])), nil
}

func (f *files) Delete(_ context.Context, key string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.all, key)
	return nil
}

// until is when the offers of the tests are opened.
var until = time.Date(2026, 10, 20, 0, 0, 0, 0, storetest.Now.Location())

// at is a clock that stands.
func at(moment time.Time) func(time.Time) time.Time {
	return func(time.Time) time.Time { return moment }
}

// testSuppliers: a code has one account, also when two register at the same moment.
func testSuppliers(t *testing.T, b bundle) {
	ctx := t.Context()
	refused := storetest.Race(4, func(i int) error {
		s := ASupplier(0)
		s.ID += fmt.Sprint(i)
		return b.AddSupplier(ctx, s, "hash")
	})
	require.Len(t, storetest.Winners(t, refused, bidding.CodeRegistered), 1)

	s, hash, err := b.Supplier(ctx, ASupplier(0).Code)
	require.NoError(t, err)
	require.Equal(t, "hash", hash)
	again, hash, err := b.SupplierByID(ctx, s.ID)
	require.NoError(t, err)
	require.Equal(t, "hash", hash)
	require.Equal(t, s, again)
	require.Equal(t, ASupplier(0).Name, s.Name)

	_, _, err = b.Supplier(ctx, ASupplier(1).Code)
	storetest.Refused(t, err, bidding.CodeSupplier)
}

// testSealedOffers: until offers are opened nothing in the database or among the files says what was offered, by
// whom, or for what.
func testSealedOffers(t *testing.T, bundle bundle) {
	ctx, blobs := t.Context(), &files{all: map[string][]byte{}}
	safe := bidding.Safe{
		Store: bundle.purchaseStore,
		Blobs: blobs,
		Key:   bidding.Key{7},
		Clock: at(until.Add(-time.Hour)),
	}
	round := bidding.Round{Case: "XW-CG-2026-042", No: 1, Until: until}
	o := bidding.Offer{Supplier: ASupplier(0), Price: 876_543_21, Statement: "每日送餐三十份"}
	file, err := safe.PutFile(ctx, round, o.Supplier.ID, "响应文件.txt", "text/plain", []byte("报价明细：87654321"))
	require.NoError(t, err)
	o.Files = []bidding.File{file}
	first, err := safe.Put(ctx, round, o)
	require.NoError(t, err)
	o.Price++
	second, err := safe.Put(ctx, round, o) // in place of the first
	require.NoError(t, err)
	require.NotEqual(t, first.Fingerprint, second.Fingerprint)

	words := []string{"87654321", "87654322", "送餐", "响应文件", o.Supplier.Name, o.Supplier.ID, o.Supplier.Code, round.Case}
	found := func() (in []string) {
		_, tables := storetest.RowsWithBoth(t, bundle.Bundle, words, nil)
		for table, n := range tables {
			if n[0] > 0 {
				in = append(in, table)
			}
		}
		for key, content := range blobs.all {
			for _, word := range words {
				if strings.Contains(string(content), word) {
					in = append(in, key)
				}
			}
		}
		return in
	}
	require.Empty(t, found())
	_, tables := storetest.RowsWithBoth(t, bundle.Bundle, []string{"\t"}, nil)
	require.Positive(t, tables["offers"][0], "the offer is in the database")
	require.Len(t, blobs.all, 1)
	require.NoError(t, blobs.Put(ctx, "open", []byte("每日送餐三十份"))) // places such as there must be none
	storetest.Exec(t, bundle.Bundle, "INSERT INTO offer_rounds (name) VALUES ('每日送餐三十份')")
	require.ElementsMatch(t, []string{"offer_rounds", "open"}, found())

	_, err = safe.Open(ctx, round)
	storetest.Refused(t, err, bidding.CodeSealed)
	safe.Clock = at(until)
	offers, err := safe.Open(ctx, round)
	require.NoError(t, err)
	require.Len(t, offers, 1)
	require.Equal(t, int64(876_543_22), offers[0].Price)
	require.Equal(t, o.Supplier, offers[0].Supplier)
	require.Equal(t, second.Fingerprint, offers[0].Fingerprint)
	require.True(t, offers[0].At.Equal(second.At))
	content, err := safe.File(ctx, round, offers[0], offers[0].Files[0])
	require.NoError(t, err)
	require.Equal(t, "报价明细：87654321", string(content))

	other := safe
	other.Key = bidding.Key{8}
	_, err = other.Open(ctx, round)
	require.NoError(t, err, "with another secret nobody finds the round")
	storetest.Exec(t, bundle.Bundle, "UPDATE offers SET bidder = 'somebody else'")
	_, err = safe.Open(ctx, round)
	storetest.Refused(t, err, bidding.CodeBroken)
}

// testLateOffers: an offer counts until the moment, and not at it, whoever hands it in, replaces it or takes it back.
func testLateOffers(t *testing.T, b bundle) {
	ctx := t.Context()
	safe := func(moment time.Time) bidding.Safe {
		return bidding.Safe{Store: b.purchaseStore, Key: bidding.Key{7}, Clock: at(moment)}
	}
	r := bidding.Round{Case: "XW-CG-2026-042", No: 1, Until: until}
	offer := func(n int) bidding.Offer {
		return bidding.Offer{Supplier: ASupplier(n), Price: 100, Statement: "服务"}
	}
	last := safe(until.Add(-time.Microsecond))

	storetest.RunConcurrently(t, 6, func(i int) error { // two offers, each sent three times at once
		_, err := last.Put(ctx, r, offer(i%2))
		return err
	})
	require.NoError(t, last.Drop(ctx, r, ASupplier(1).ID))
	storetest.Refused(t, last.Drop(ctx, r, ASupplier(1).ID), bidding.CodeNone)

	for _, late := range []time.Duration{0, time.Second} {
		_, err := safe(until.Add(late)).Put(ctx, r, offer(1))
		storetest.Refused(t, err, bidding.CodeLate)
		storetest.Refused(t, safe(until.Add(late)).Drop(ctx, r, ASupplier(0).ID), bidding.CodeLate)
	}

	again := bidding.Round{Case: r.Case, No: 2, Until: until}
	receipts, err := last.Receipts(ctx, []bidding.Round{again, r}, ASupplier(0).ID)
	require.NoError(t, err)
	require.Len(t, receipts, 1)
	require.True(t, receipts[1].At.Equal(until.Add(-time.Microsecond)))

	offers, err := safe(until).Open(ctx, r)
	require.NoError(t, err)
	require.Len(t, offers, 1)
	offers, err = safe(until).Open(ctx, again)
	require.NoError(t, err)
	require.Empty(t, offers)
}

// testLetters: a letter is kept once with the moment it came, and nobody floods a buyer.
func testLetters(t *testing.T, b bundle) {
	ctx := t.Context()
	number := "XW-CG-2026-042"
	who := ASupplier(0)
	require.NoError(t, b.AddSupplier(ctx, who, "hash"))
	write := func(points string, moment time.Time) error {
		l, err := bidding.Letter{Case: number, Supplier: who, About: purchases.AboutSteps, Points: points}.Check()
		require.NoError(t, err)
		return b.AddLetter(ctx, l, at(moment))
	}
	require.NoError(t, write("评审有误", until))
	require.NoError(t, write("评审有误", until.Add(time.Hour)))
	have, err := b.HaveLetters(ctx, []string{number, "XW-CG-2026-043"})
	require.NoError(t, err)
	require.Equal(t, map[string]bool{number: true}, have)

	all, err := b.Letters(ctx, number)
	require.NoError(t, err)
	require.Len(t, all, 1)
	require.True(t, all[0].At.Equal(until), "it came when it came first")
	require.Equal(t, who, all[0].Supplier)

	for i := range bidding.MaxLetters - 1 {
		require.NoError(t, write(fmt.Sprint(i), until))
	}
	storetest.Refused(t, write("还有", until), bidding.CodeLetters)
	all, err = b.Letters(ctx, "XW-CG-2026-043")
	require.NoError(t, err)
	require.Empty(t, all)
}
