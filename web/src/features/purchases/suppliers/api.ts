import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data, once } from "../../../api/client";
import { keys } from "../../../api/keys";

/** Loads the registered suppliers, those awaiting verification first. */
export function useSuppliers() {
  return useQuery({ queryKey: keys.suppliers, queryFn: () => data(api.GET("/api/v1/suppliers")) });
}

/** The URL of a supplier's letter of authorisation. */
export function mandateLink(id: string, mandate: string): string {
  return `/api/v1/suppliers/${encodeURIComponent(id)}/mandates/${encodeURIComponent(mandate)}`;
}

/** Confirms or rejects a supplier's letter of authorisation. */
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

/** Creates a password reset code for a supplier. */
export function useResetCode(id: string) {
  return useMutation({
    mutationFn: () => data(api.POST("/api/v1/suppliers/{id}/reset", { params: { path: { id } } })),
  });
}

/** Loads the offers of a round. They are listed only once opened. */
export function useOffers(number: string, round = 0) {
  return useQuery({
    queryKey: keys.case(number, `offers:${round}`),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/offers", { params: { path: { number }, query: { round } } })),
  });
}

/** Loads the suppliers' letters on a purchase. */
export function useLetters(number: string) {
  return useQuery({
    queryKey: keys.case(number, "letters"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/letters", { params: { path: { number } } })),
  });
}

/** Files a supplier's letter as a case. */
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
