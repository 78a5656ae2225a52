//go:build samples && unix

package code_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/sim/resource"
)

// orders returns every distinct order of the letters of requests.
func orders(requests string) (all []string) {
	if requests == "" {
		return []string{""}
	}
	for i, first := range requests {
		if strings.IndexRune(requests, first) < i {
			continue
		}
		for _, rest := range orders(requests[:i] + requests[i+1:]) {
			all = append(all, string(first)+rest)
		}
	}
	return all
}

// The simulated guard and the talk's statement get the same requests in every order. All buyers have
// read the initial stock, as when a lock has several holders. A repeated letter is a duplicated request.
func TestTheConditionalUpdateSellsLikePostgreSQL(t *testing.T) {
	t.Parallel()
	talk, err := lessons.FS.ReadFile("talk-failover-loses-a-lock.en.md")
	must(t, err)
	statement := regexp.MustCompile("UPDATE stock SET[^`]*").FindString(string(talk))

	p := startPostgres(t)
	p.create(t, "shop")
	db := p.connect(t, postgresPort, "shop")
	defer db.Close(t.Context())

	for _, initial := range []int{1, 3} {
		for _, order := range append(orders("ABCD"), orders("AABC")...) {
			t.Run(fmt.Sprint(initial, "/", order), func(t *testing.T) {
				_, err := db.Exec(t.Context(), "UPDATE stock SET quantity = $1 WHERE id = 7", initial)
				must(t, err)
				stock, err := resource.New(resource.Config{Kind: resource.Stock, Guard: resource.ConditionalUpdate, Initial: strconv.Itoa(initial)})
				must(t, err)

				for i, buyer := range strings.Split(order, "") {
					result, err := db.Exec(t.Context(), statement, 7)
					must(t, err)
					var left string
					must(t, db.QueryRow(t.Context(), "SELECT quantity::text FROM stock WHERE id = 7").Scan(&left))

					got := stock.Do(buyer, []string{"WRITE", "sell", strconv.Itoa(initial - 1), "BASE", "0", "KEY", buyer})
					if sold := result.RowsAffected() == 1; got.OK != sold {
						t.Errorf("request %d sells: %t, and in PostgreSQL: %t", i+1, got.OK, sold)
					}
					if stock.Value() != left {
						t.Errorf("request %d leaves %s, and in PostgreSQL %s", i+1, stock.Value(), left)
					}
				}
			})
		}
	}
}
