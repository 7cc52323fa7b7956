// Deprecated: scripts that sign orders import this path of the released package. Use keeping/orders/order.ts.
export * from "../../keeping/orders/order.ts";
