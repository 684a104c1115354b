import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data, once } from "../../../api/client";
import { keys } from "../../../api/keys";

/** Who has registered on the page of suppliers: those first about whom somebody has to decide. */
export function useSuppliers() {
  return useQuery({ queryKey: keys.suppliers, queryFn: () => data(api.GET("/api/v1/suppliers")) });
}

/** Where a mandate can be read. */
export function mandateLink(id: string, mandate: string): string {
  return `/api/v1/suppliers/${encodeURIComponent(id)}/mandates/${encodeURIComponent(mandate)}`;
}

/** Says whether a supplier acts for his organisation. */
export function useVerdict(id: string, mandate: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: { confirmed: boolean; why?: string }) =>
      data(
        api.POST("/api/v1/suppliers/{id}/mandates/{mandate}", {
          params: { path: { id, mandate }, header: once() },
          body,
        }),
      ),
    onSettled: () => client.invalidateQueries({ queryKey: keys.suppliers }),
  });
}

/** Makes a code with which the supplier sets a new password. */
export function useResetCode(id: string) {
  return useMutation({
    mutationFn: () => data(api.POST("/api/v1/suppliers/{id}/reset", { params: { path: { id } } })),
  });
}

/** What suppliers have handed in, once it is opened. */
export function useOffers(number: string, round = 0) {
  return useQuery({
    queryKey: keys.case(number, `offers:${round}`),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/offers", { params: { path: { number }, query: { round } } })),
  });
}

/** What suppliers have written about a purchase. */
export function useLetters(number: string) {
  return useQuery({
    queryKey: keys.case(number, "letters"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/letters", { params: { path: { number } } })),
  });
}

/** Makes a case of a letter. */
export function useRegister(number: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (letter: string) =>
      data(
        api.POST("/api/v1/cases/{number}/letters/{letter}", {
          params: { path: { number, letter }, header: once() },
          body: {},
        }),
      ),
    onSettled: () => client.invalidateQueries({ queryKey: keys.case(number) }),
  });
}
